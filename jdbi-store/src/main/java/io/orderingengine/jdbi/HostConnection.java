package io.orderingengine.jdbi;

import io.orderingengine.support.Require;
import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the connection of the application's open transaction on the calling thread, for example
 * from a {@link ThreadLocal} or a JDBI handle. On Spring, use the starter's {@code
 * SpringTransactions}.
 *
 * <p>The application commits and closes the connection. The store rolls back only a transaction
 * that is {@linkplain io.orderingengine.exception.HostTransactionLostException lost}, and closes
 * only a broken connection.
 *
 * <p>An implementation must follow these rules:
 *
 * <ul>
 *   <li>Expect several calls to {@link #current} per command.
 *   <li>Return null when called on the engine's own threads.
 *   <li>Return only connections to the store's database.
 *   <li>Never return null inside a transaction. Otherwise, the engine commits the command in a
 *       separate transaction and reports no error.
 * </ul>
 *
 * <h2>Locks of joined commands</h2>
 *
 * <p>H2, MariaDB and MySQL detect deadlocks at once. On PostgreSQL, a blocked command releases its
 * locks after half the {@code deadlock_timeout} and tries again, which resolves most deadlocks
 * without an error. The server detects the others after about 1.5 seconds. After four tries, the
 * command keeps its place in the queue.
 *
 * <p>On PostgreSQL, joined checkouts of one process that compete for a product option queue on a
 * transaction-level advisory lock, which costs the server less than waiting for the row. In {@code
 * pg_locks}, its {@code classid} is the OID of the options' table. Only a transaction that has not
 * yet written or locked a row joins the queue, so call the engine before you write your own rows. A
 * customer's first purchase of an option with a purchase limit waits for the row instead, and so
 * does every checkout if the role may not call {@code pg_advisory_xact_lock}.
 *
 * <p>{@code users().change}, {@code erase} and commands that store metadata also lock the user. On
 * PostgreSQL and H2, that lock comes first. On MySQL and MariaDB, a joined command normally takes
 * it last, and every new order takes a shared lock on its user. There, these pairs of different
 * requests of one user can deadlock:
 *
 * <ul>
 *   <li>Both place an order and then change the user, with no balance, coupon or option in common.
 *   <li>One places an order and then changes the user. The other orders the same option outside a
 *       transaction.
 *   <li>One changes the user and then places an order. The other orders the same option in a
 *       transaction.
 *   <li>One changes the user outside a transaction, in a group commit with any order. The other
 *       orders that order's option in a transaction.
 * </ul>
 *
 * <p>At REPEATABLE READ on MySQL and MariaDB:
 *
 * <ul>
 *   <li>If the snapshot is stale, or if the snapshot's data would cause a rejection, the engine
 *       locks the rows and uses their latest state. A rejected command may therefore hold locks
 *       too.
 *   <li>A command takes a gap lock on its idempotency key if it loses a race or is not the first
 *       command in its transaction. The lock delays commands whose idempotency keys sort next to
 *       that key. Two transactions that hold gap locks can deadlock if each sends another command
 *       with an idempotency key.
 *   <li>MariaDB's {@code innodb_snapshot_isolation}, on by default from 11.6.2, is turned off for
 *       the engine's statements only.
 *   <li>Duplicate payment events and rejected commands change nothing, so they return normally even
 *       if the order has changed since the snapshot.
 *   <li>A stock count locks its option, and reads the option's orders on a reserved connection. In
 *       three cases, the count can instead lock all unshipped orders of the shop, and deadlock with
 *       their payments and shipments: your transaction has already placed or changed an order, the
 *       store has no connection reserve, or you use JTA.
 * </ul>
 *
 * <p>MySQL also cancels a command's first read after the store's lock timeout, rounded up to whole
 * seconds.
 */
@FunctionalInterface
public interface HostConnection {
  /**
   * Returns the connection, or null if the calling thread has no open transaction. A connection in
   * autoCommit mode counts as no transaction.
   */
  @Nullable Connection current() throws SQLException;

  /**
   * Returns whether {@link #current} returns a connection only while its transaction can still
   * commit; false by default. {@link #tracking} declares this for a lambda.
   *
   * <p>If the application has Spring JDBC, {@link JdbiStoreBuilder#joining(HostConnection)}
   * requires true. A function that calls {@code DataSourceUtils.getConnection} does not qualify: it
   * also returns connections that nobody commits, for example in an after-commit callback, where a
   * command would be lost. Use the starter's {@code SpringTransactions.of} instead.
   */
  default boolean tracksTransactions() {
    return false;
  }

  /**
   * Returns a source for which {@link #tracksTransactions} is true. The store then joins whenever
   * {@code function} returns a connection in a transaction.
   *
   * @param function returns a connection only while its transaction can still commit
   */
  static HostConnection tracking(HostConnection function) {
    Require.present("function", function);
    return new HostConnection() {
      @Override
      public @Nullable Connection current() throws SQLException {
        return function.current();
      }

      @Override
      public boolean tracksTransactions() {
        return true;
      }
    };
  }
}

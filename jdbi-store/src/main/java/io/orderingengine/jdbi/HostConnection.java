package io.orderingengine.jdbi;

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
 * only a broken connection. {@link #tracksTransactions} describes an exception on Spring.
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
   * commit; false by default.
   *
   * <p>If this method returns false and the application has Spring JDBC, the store supports
   * functions that call {@code DataSourceUtils.getConnection}: it closes a connection that the
   * function borrows outside a transaction, and commits the connection of a finished transaction
   * after a command in a callback.
   */
  default boolean tracksTransactions() {
    return false;
  }
}

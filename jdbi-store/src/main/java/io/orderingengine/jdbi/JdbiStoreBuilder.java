package io.orderingengine.jdbi;

import io.orderingengine.check.Require;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.database.Prefix;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.pool.AutoCommit;
import io.orderingengine.jdbi.pool.HostPool;
import io.orderingengine.jdbi.pool.JtaDataSources;
import io.orderingengine.jdbi.pool.SpringDataSources;
import io.orderingengine.jdbi.pool.StoreConnections;
import io.orderingengine.jdbi.transaction.HostTransactions;
import io.orderingengine.jdbi.transaction.JtaConnections;
import io.orderingengine.jdbi.transaction.OpenHandles;
import io.orderingengine.jdbi.transaction.OwnTransactions;
import java.time.Duration;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.statement.SqlLogger;
import org.jdbi.v3.core.statement.SqlStatements;
import org.jspecify.annotations.Nullable;

/** Configures a {@link JdbiStore}. Not thread-safe. */
public final class JdbiStoreBuilder {
  /**
   * The lock timeout in the engine's own transactions. After it, a command lets others continue and
   * tries again.
   */
  private static final Duration OWN_LOCK = Duration.ofMillis(250);

  private static final Duration LEAST = Duration.ofMillis(1);
  private static final Duration MOST = Duration.ofDays(1);

  private final DataSource dataSource;
  private Supplier<@Nullable HostConnection> joining = () -> null;
  private SqlLogger logger = SqlLogger.NOP_SQL_LOGGER;
  private @Nullable Dialect dialect;
  private Prefix prefix = Prefix.DEFAULT;
  private boolean reserveConnections = true;
  private @Nullable Duration lockTimeout;
  private Duration answerTimeout = Duration.ofSeconds(30);
  private Duration outcomeTimeout = Duration.ofSeconds(30);

  JdbiStoreBuilder(DataSource dataSource) {
    this.dataSource = Require.present("dataSource", dataSource);
  }

  /**
   * Lets commands join the host's transactions. A command on a thread with an open transaction
   * becomes part of it: it takes effect when the host commits, and the host's rollback undoes it.
   * The engine commits all other commands itself.
   *
   * <p>A joined command runs under a savepoint. If it is rejected or fails, it changes nothing and
   * the transaction can continue, unless the transaction itself is lost: see {@link
   * HostTransactionLostException}. An {@code Async} method called inside a transaction throws an
   * {@link UnsupportedOperationException}. A transaction at READ UNCOMMITTED (except on PostgreSQL)
   * or on an H2 file cannot be joined: the command throws an {@link IllegalStateException}.
   *
   * @param host returns the connection of the open transaction, or null
   */
  public JdbiStoreBuilder joining(HostConnection host) {
    Require.present("host", host);
    joining = () -> host;
    return this;
  }

  /**
   * Lets commands join the transactions that the host opens with JDBI, in the same way. A command
   * becomes part of the transaction of the {@link org.jdbi.v3.core.Handle} that its thread has
   * opened last. The {@link SqlLogger} of the {@code Jdbi} also sees the statements of the store.
   *
   * @param jdbi connects to the same database as the {@link DataSource}. Handles that it has opened
   *     before this call cannot be joined
   */
  public JdbiStoreBuilder joining(Jdbi jdbi) {
    logger = Require.present("jdbi", jdbi).getConfig(SqlStatements.class).getSqlLogger();
    OpenHandles handles = OpenHandles.of(jdbi);
    joining =
        () -> {
          AutoCommit.warnJdbiHost(dataSource);
          return handles;
        };
    return this;
  }

  /**
   * Lets commands join the JTA transactions of Quarkus or a Jakarta EE server, in the same way. The
   * {@link DataSource} must take part in them itself, as it does there by default. If it does not,
   * a call inside a transaction throws an {@link IllegalStateException}.
   *
   * <p>A command in a transaction that has timed out throws a {@link HostTransactionLostException}.
   * After a commit, in its callbacks, the engine commits on its own.
   *
   * @param status returns the status of the calling thread's transaction: {@code
   *     registry::getTransactionStatus}, of the {@code TransactionSynchronizationRegistry}
   */
  public JdbiStoreBuilder joiningJta(IntSupplier status) {
    Require.present("status", status);
    joining = () -> new JtaConnections(dataSource, status);
    return this;
  }

  /** Sets the kind of database. By default, the store detects it from the connection. */
  public JdbiStoreBuilder dialect(Dialect dialect) {
    this.dialect = dialect;
    return this;
  }

  /**
   * Sets the prefix of all table names, by default {@code ordering_}. Shops that share a database
   * schema need different prefixes.
   */
  public JdbiStoreBuilder tablePrefix(String tablePrefix) {
    prefix = new Prefix(tablePrefix);
    return this;
  }

  /**
   * Sets whether the store keeps connections of the pool for itself, by default true. See {@link
   * JdbiStore} for what the reserve prevents. Without it, each call borrows a connection and
   * returns it at once.
   */
  public JdbiStoreBuilder reserveConnections(boolean reserve) {
    reserveConnections = reserve;
    return this;
  }

  /**
   * Sets how long one attempt waits for a row that another transaction has locked. MariaDB and
   * MySQL round up to whole seconds.
   *
   * <p>The default is 250 ms. After that, commands that do not need the row continue without the
   * ones that do; those are retried until the engine's {@link
   * io.orderingengine.OrderingEngineBuilder#commandTimeout commandTimeout}. On H2, the store is
   * faster if the URL already sets it: {@code LOCK_TIMEOUT=250}.
   *
   * <p>In the host's transactions, a command by default waits for locked rows until the {@code
   * commandTimeout}. If a lock timeout is set, it limits that total wait instead.
   */
  public JdbiStoreBuilder lockTimeout(Duration timeout) {
    lockTimeout = within("lockTimeout", timeout);
    return this;
  }

  /**
   * Sets how long the store waits for the response to one round trip, by default 30 seconds.
   * PostgreSQL, MariaDB and MySQL cancel a read after that time (in whole seconds for pages and
   * look-ups), but never a commit. If the network is silent for longer than this plus the {@code
   * lockTimeout}, the store closes the connection. If it was committing, the store then asks the
   * database whether the commit took effect.
   */
  public JdbiStoreBuilder answerTimeout(Duration timeout) {
    answerTimeout = within("answerTimeout", timeout);
    return this;
  }

  /**
   * Sets how long the store tries to find out whether a commit took effect after its response was
   * lost, by default 30 seconds.
   */
  public JdbiStoreBuilder outcomeTimeout(Duration timeout) {
    outcomeTimeout = within("outcomeTimeout", timeout);
    return this;
  }

  private static Duration within(String name, Duration timeout) {
    return Require.within(LEAST, MOST, name, timeout);
  }

  /**
   * Checks the database and creates the store.
   *
   * @throws IllegalStateException if the database is not supported, is configured in a way that
   *     could lose committed data, or has no tables with this prefix; the message says how to fix
   *     it
   * @throws io.orderingengine.exception.StoreException if the database fails or cannot be reached
   */
  public JdbiStore build() {
    StoreTables tables = Schema.in(dataSource, dialect).tablePrefix(prefix.value()).check();
    SpringDataSources.refuseTenants(dataSource);
    HostConnection host = joining.get();
    if (host == null) {
      JtaDataSources.warn(dataSource);
    }
    var timeouts =
        new Timeouts(lockTimeout == null ? OWN_LOCK : lockTimeout, answerTimeout, outcomeTimeout);
    HostPool pool = HostPool.of(dataSource);
    var connections = new StoreConnections(dataSource, pool, reserveConnections);
    var own = new OwnTransactions(connections, logger, tables, timeouts);
    HostTransactions joined = host == null ? null : joined(host, own, tables, timeouts);
    return new JdbiStore(own, tables, pool.size(), joined, connections::close);
  }

  private HostTransactions joined(
      HostConnection host, OwnTransactions own, StoreTables tables, Timeouts timeouts) {
    own.query(
        handle -> {
          tables.database().warnHost(handle);
          return handle;
        });
    return new HostTransactions(host, logger, tables, timeouts, lockTimeout);
  }
}

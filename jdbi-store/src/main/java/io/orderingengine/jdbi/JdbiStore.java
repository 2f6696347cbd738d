package io.orderingengine.jdbi;

import io.orderingengine.check.Require;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.rows.RowQueries;
import io.orderingengine.jdbi.transaction.HostTransactions;
import io.orderingengine.jdbi.transaction.IdTable;
import io.orderingengine.jdbi.transaction.Transactions;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.Grouping;
import io.orderingengine.spi.LockingReads;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.UniqueKey;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A store in a relational database. It uses the host's {@link DataSource}, never closes it, and
 * returns each connection with its original settings. Thread-safe.
 *
 * <pre>{@code
 * Schema.in(dataSource).migrate();
 * try (OrderingEngine engine =
 *     OrderingEngine.builder().store(JdbiStore.of(dataSource).build()).build()) {
 *   ...
 * }
 * }</pre>
 *
 * <p>A commit waits for each locked row for at most the lock timeout, and a read waits for its
 * result for at most the answer timeout. After that it fails with nothing written, and the engine
 * may retry it. If the response to a commit is lost, the store asks the database whether the commit
 * took effect. If it cannot find out in time, the call throws an {@link
 * io.orderingengine.exception.OutcomeUnknownException}.
 *
 * <h2>The connection reserve</h2>
 *
 * <p>The application's threads may hold connections while they wait for the engine, as web requests
 * do with Spring's open-in-view. If they held the whole pool, the engine could not run their
 * commands. So an open store keeps two connections of the pool, or one if the pool has only two or
 * three, and exchanges them every second. Stores on the same {@code DataSource} share them. Size
 * the pool accordingly, or turn the reserve off with {@link JdbiStoreBuilder#reserveConnections}.
 *
 * <p>There is no reserve if the pool has a single connection, if it may be empty (HikariCP's {@code
 * minimumIdle=0}), or if the store cannot read its size. Without a reserve, a thread should not
 * hold a connection while it calls the engine, unless the engine joins its transaction.
 *
 * <p>The reserve follows the pool when it is resized at run time. While the pool is suspended or
 * closed, the store returns its connections and starts no transaction of its own. The engine
 * retries calls until their timeout, and then throws a {@link
 * io.orderingengine.exception.StoreUnavailableException}. Closing the last store on a pool returns
 * the reserved connections and ends the reserve's threads.
 */
public final class JdbiStore implements OrderingStore {
  private final Transactions transactions;
  private final int connections;
  private final StoreTables tables;
  private final IdTable ids;
  private final StoreQueries queries;
  private final @Nullable HostTransactions host;
  private final @Nullable OrderingStore joined;
  private final Runnable closing;

  /**
   * Creates a store.
   *
   * @param connections those of the pool at most, or 0 if that is not known
   * @param host the transactions of the host that commands join, or null
   * @param closing gives back the connections of the pool
   */
  JdbiStore(
      Transactions transactions,
      StoreTables tables,
      int connections,
      @Nullable HostTransactions host,
      Runnable closing) {
    this.host = host;
    this.closing = closing;
    this.connections = connections;
    joined = host == null ? null : new JdbiStore(host, tables, connections, null, () -> {});
    this.transactions = transactions;
    this.tables = tables;
    ids = new IdTable(transactions, tables);
    queries = new RowQueries(transactions, tables);
  }

  /**
   * Returns a builder for a store.
   *
   * @param dataSource the host's connection pool. Its connections must not be in a transaction; any
   *     autoCommit mode and isolation level will do
   */
  public static JdbiStoreBuilder of(DataSource dataSource) {
    return new JdbiStoreBuilder(dataSource);
  }

  @Override
  public Rows read(RowKeys keys) {
    return transactions.read(keys);
  }

  @Override
  public void commit(Changes changes) {
    transactions.commit(changes);
  }

  @Override
  public RowKeys held(RowKeys keys) {
    return transactions.held(keys);
  }

  @Override
  public @Nullable OrderingStore joined() {
    return host != null && host.isOpen() ? joined : null;
  }

  @Override
  public @Nullable LockingReads lockingReads() {
    return transactions.lockingReads();
  }

  @Override
  public <R extends @Nullable Object> R waitingAtMost(Duration timeout, Supplier<R> calls) {
    return transactions.waitingAtMost(timeout, calls);
  }

  @Override
  public void requireUnused(UniqueKey<CommandKeyRow> key) {
    transactions.requireUnused(key);
  }

  /** Leaves at least half of the connections to the application, if it has more than a few. */
  @Override
  public Grouping grouping() {
    Grouping best = tables.database().grouping();
    int most = Math.max(best.leastLanes(), Math.min(best.lanes(), connections / 2));
    return Grouping.between(best.leastLanes(), most, best.rows());
  }

  @Override
  public StoreQueries queries() {
    return queries;
  }

  @Override
  public <R> R atOneMoment(Function<StoreQueries, R> reads) {
    return transactions.atOneMoment(runner -> reads.apply(new RowQueries(runner, tables)));
  }

  @Override
  public long reserveIds(int count) {
    Require.within(1, MAX_IDS, "count", count);
    return ids.nextBlock();
  }

  @Override
  public void reserveIdsUpTo(long last) {
    ids.reserveUpTo(last);
  }

  /** Gives all connections back, and leaves the {@link DataSource} open: it is the host's. */
  @Override
  public void close() {
    closing.run();
  }
}

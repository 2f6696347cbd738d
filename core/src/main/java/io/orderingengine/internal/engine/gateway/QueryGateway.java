package io.orderingengine.internal.engine.gateway;

import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.internal.engine.execution.EngineLifecycle;
import io.orderingengine.internal.engine.execution.RetryPolicy;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.support.Require;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs and pages queries, and rejects them after the engine is closed. Code that has only this
 * class cannot start a command. Thread-safe.
 */
public final class QueryGateway {
  private static final int QUERY_ROUNDS = 3;

  private final Executions executions;
  private final EngineLifecycle lifecycle;
  private final Duration timeout;

  /** Creates a gateway for an engine whose commands may take {@code timeout}. */
  QueryGateway(Executions executions, EngineLifecycle lifecycle, Duration timeout) {
    this.executions = executions;
    this.lifecycle = lifecycle;
    this.timeout = timeout;
  }

  public Instant now() {
    return executions.context().now();
  }

  /** Returns the deadline for a command that begins now, including its preparatory reads. */
  public Deadline deadline() {
    return Deadline.after(timeout);
  }

  /** Returns whether the application has a transaction open on the calling thread. */
  public boolean isJoined() {
    return executions.isJoined();
  }

  /**
   * Runs a standalone query. It has a short deadline, so that it fails quickly if the store is
   * unavailable. A slow query can use up that deadline in one attempt, so after a conflict the
   * deadline starts again, for {@link #QUERY_ROUNDS} rounds in all.
   */
  public <R> R read(Function<StoreQueries, R> query) {
    Supplier<R> round = () -> executions.current().read(query, Deadline.ofQuery(timeout));
    return lifecycle.track(() -> RetryPolicy.retryConflicts(QUERY_ROUNDS, round));
  }

  /** Runs a query as part of a command, within the command's deadline. */
  public <R> R read(Function<StoreQueries, R> query, Deadline deadline) {
    return lifecycle.track(() -> executions.current().lookUp(query, deadline));
  }

  /**
   * Runs a query that also sees rows committed after the application's transaction took its
   * snapshot. The command must first update the parent row of the queried rows. Some stores cannot
   * read past their snapshot. On those stores, the update of the parent row fails if newer rows
   * exist, so no row is silently missed.
   */
  public <R> R readLatest(Function<StoreQueries, R> query, Deadline deadline) {
    return lifecycle.track(() -> executions.current().readLatest(query, deadline));
  }

  /**
   * Finds a row, and converts it with {@code view}. Returns an empty optional if there is no such
   * row.
   */
  public <R, T> Optional<T> find(RowQuery<R> query, Function<? super R, ? extends T> view) {
    return read(queries -> Optional.<R>ofNullable(query.row(queries))).map(view);
  }

  /** A query that returns one row, or null if the row does not exist. */
  public interface RowQuery<R> {
    @Nullable R row(StoreQueries queries);
  }

  /**
   * Finds a row by its external id, and converts it with {@code view}. Returns an empty optional if
   * there is no such row.
   */
  public <R, T> Optional<T> findByExternalId(
      Table<R> table, String externalId, Function<? super R, ? extends T> view) {
    if (!Require.isStorable(Require.present("externalId", externalId))) {
      return Optional.empty();
    }
    return find(queries -> queries.find(table.key(externalId)), view);
  }

  /** Finds the rows with any spelling of an external id, in the order of their ids. */
  public <R extends Row> Stream<R> searchByExternalId(Table<R> table, String text) {
    if (!Require.canMatch("text", text)) {
      return Stream.empty();
    }
    return read(queries -> queries.searchByExternalId(table, text)).stream()
        .sorted(Comparator.comparingLong(Row::id));
  }

  /** Reads one page, and converts each row with {@code view}. */
  public <R, T> Page<T> page(
      PageRequest request,
      PageQuery<R> query,
      Function<R, Position> position,
      Function<R, T> view) {
    return pageOf(request, query, position, rows -> rows.stream().map(view).toList());
  }

  /**
   * Reads one page. Fetches one extra row to determine whether another page follows.
   *
   * @param view converts all rows of the page together
   */
  public <R, T> Page<T> pageOf(
      PageRequest request,
      PageQuery<R> query,
      Function<R, Position> position,
      Function<List<R>, List<T>> view) {
    int size = Require.present("request", request).size();
    var keyset = new Keyset(request.newestFirst(), request.after(), size + 1);
    List<R> rows = read(queries -> query.rows(queries, keyset));
    if (rows.size() <= size) {
      return new Page<>(view.apply(rows), Optional.empty());
    }
    PageRequest next = request.after(position.apply(rows.get(size - 1)));
    return new Page<>(view.apply(rows.subList(0, size)), Optional.of(next));
  }

  public static Position position(Row row) {
    return new Position(row.createdAt(), row.id());
  }

  /** A query for one page. */
  public interface PageQuery<R> {
    List<R> rows(StoreQueries queries, Keyset keyset);
  }

  /** Reads rows by their keys in one round trip, without locks. */
  public Rows readRows(RowKeys keys) {
    OrderingStore store = executions.store();
    return read(queries -> store.read(keys));
  }

  /** Returns the rows that other transactions have locked, without waiting for them. */
  public RowKeys lockedRows(RowKeys keys) {
    return read(queries -> executions.context().store().held(keys));
  }

  /** Runs several queries on one snapshot. */
  public <R> R readAtOneMoment(Function<StoreQueries, R> reads) {
    OrderingStore store = executions.store();
    return read(queries -> store.atOneMoment(reads));
  }

  /** Waits until the rows that were read are durable; see {@link OrderingStore#awaitDurability}. */
  public void awaitDurability() {
    executions.store().awaitDurability();
  }
}

package io.orderingengine.spi;

import io.orderingengine.exception.HostTransactionLostException;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A base class for a store that wraps another store, for example to count or delay calls. It
 * forwards every method, including default methods. Extend this class instead of implementing
 * {@link OrderingStore} directly. Otherwise, forgetting to forward a default method disables an
 * optional feature, such as group commit or joining the application's transactions.
 */
public abstract class ForwardingStore implements OrderingStore {
  private final OrderingStore store;

  /** Creates a store that forwards all calls to {@code store}. */
  protected ForwardingStore(OrderingStore store) {
    this.store = store;
  }

  /** Returns the wrapped store. */
  protected final OrderingStore store() {
    return store;
  }

  @Override
  public Rows read(RowKeys keys) {
    return store.read(keys);
  }

  @Override
  public void commit(Changes changes) {
    store.commit(changes);
  }

  @Override
  public RowKeys held(RowKeys keys) {
    return store.held(keys);
  }

  @Override
  public boolean whileLocking(RowKeys rows, Duration timeout, Runnable calls) {
    return store.whileLocking(rows, timeout, calls);
  }

  @Override
  public boolean isReadOnly() {
    return store.isReadOnly();
  }

  @Override
  public StoreQueries queries() {
    return store.queries();
  }

  @Override
  public <R> R atOneMoment(Function<StoreQueries, R> reads) {
    return store.atOneMoment(reads);
  }

  @Override
  public long reserveIds(int count) {
    return store.reserveIds(count);
  }

  @Override
  public void reserveIdsUpTo(long last) {
    store.reserveIdsUpTo(last);
  }

  @Override
  public Grouping grouping() {
    return store.grouping();
  }

  /**
   * Calls {@code joined()} on the wrapped store and returns the result unchanged. Commands in the
   * application's transactions therefore bypass this wrapper. To intercept those commands, override
   * this method and wrap the result.
   */
  @Override
  public @Nullable OrderingStore joined() {
    return store.joined();
  }

  @Override
  public @Nullable LockingReads lockingReads() {
    return store.lockingReads();
  }

  @Override
  public <R extends @Nullable Object> R waitingAtMost(Duration timeout, Supplier<R> calls) {
    return store.waitingAtMost(timeout, calls);
  }

  @Override
  public <R extends @Nullable Object> R asCommand(Duration timeout, Supplier<R> calls) {
    return store.asCommand(timeout, calls);
  }

  @Override
  public void requireUnused(UniqueKey<CommandKeyRow> key) {
    store.requireUnused(key);
  }

  @Override
  public void abort(HostTransactionLostException lost) {
    store.abort(lost);
  }

  @Override
  public void awaitDurability() {
    store.awaitDurability();
  }

  @Override
  public boolean isInMemory() {
    return store.isInMemory();
  }

  @Override
  public boolean mustJoin() {
    return store.mustJoin();
  }

  @Override
  public void checkCallersTransaction() {
    store.checkCallersTransaction();
  }

  @Override
  public void close() {
    store.close();
  }
}

package io.orderingengine.spi;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The base of a store that wraps another one, for example to count or delay its calls. It forwards
 * every method, those with a default too: a wrapper that implements {@link OrderingStore} itself
 * turns off what it forgets, such as groups, or commands in the application's transactions.
 */
public abstract class ForwardingStore implements OrderingStore {
  private final OrderingStore store;

  protected ForwardingStore(OrderingStore store) {
    this.store = store;
  }

  /** The wrapped store. */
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
   * Returns what the wrapped store returns. Commands in the application's transactions use that
   * directly; to see them as well, override this and wrap it again.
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
  public void requireUnused(UniqueKey<CommandKeyRow> key) {
    store.requireUnused(key);
  }

  @Override
  public void close() {
    store.close();
  }
}

package io.orderingengine.internal.execution;

import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.rows.DecisionContext;
import io.orderingengine.internal.rows.IdGenerator;
import io.orderingengine.internal.sales.SalesRecorder;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services that are needed to run commands: the store, the clock and the id allocator. Each
 * commit goes through this class, which applies the settings for events and best sellers.
 * Thread-safe.
 *
 * @param clock the application's clock, truncated to microseconds like database timestamps
 * @param events whether commits include outbox events
 * @param sold adds the sales counts to each commit; null if best sellers are disabled
 */
public record CommandContext(
    OrderingStore store,
    InstantSource clock,
    IdAllocator idAllocator,
    boolean events,
    @Nullable SalesRecorder sold)
    implements IdGenerator {

  /** Returns a copy that uses a store which has joined the application's transaction. */
  public CommandContext withStore(OrderingStore joined) {
    return new CommandContext(joined, clock, idAllocator, events, sold);
  }

  public Rows read(RowKeys keys) {
    return store.read(keys);
  }

  /** Gives the queries of {@code calls} a command's priority and deadline. */
  public <R extends @Nullable Object> R asCommand(Deadline deadline, Supplier<R> calls) {
    return store.asCommand(deadline.remaining(), calls);
  }

  public Instant now() {
    return clock.instant();
  }

  @Override
  public long next() {
    return idAllocator.allocate(1, store);
  }

  @Override
  public String key(long id) {
    return idAllocator.key(id);
  }

  public DecisionContext decision(CommandCall<?> call, Rows rows, Instant now) {
    return new DecisionContext(rows, call.later(), now, this, sold != null);
  }

  /**
   * Waits for durability if a final decision accepts its command without a commit, because it then
   * reports the commit of an earlier call.
   */
  public void awaitEarlierCommits(Decision<?> decision) {
    if (decision.changes().isEmpty() && !(decision instanceof Decision.Reject)) {
      store.awaitDurability();
    }
  }

  public void commit(Changes changes) {
    Changes all = events ? changes : changes.withoutInserts(Table.EVENTS);
    store.commit(sold == null ? all : sold.merge(all, store.queries(), this::next));
  }
}

package io.orderingengine.internal.engine.execution;

import io.orderingengine.exception.OutcomeUnknownException;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.IdGenerator;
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
 * @param isJoined whether the store has joined the application's transaction
 */
public record CommandContext(
    OrderingStore store,
    InstantSource clock,
    IdAllocator idAllocator,
    ShopSwitches switches,
    boolean isJoined)
    implements IdGenerator {

  /** Returns a copy that uses a store which has joined the application's transaction. */
  public CommandContext withStore(OrderingStore joined) {
    return new CommandContext(joined, clock, idAllocator, switches, true);
  }

  public Rows read(RowKeys keys) {
    return isJoined ? switches.readWithSwitch(store, keys) : switches.read(keys);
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
  public boolean hasIssued(long id) {
    return idAllocator.hasIssued(id);
  }

  @Override
  public String key(long id) {
    return idAllocator.key(id);
  }

  public DecisionContext decision(CommandCall<?> call, Rows rows, Instant now) {
    return new DecisionContext(rows, call.later(), now, this, true);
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
    storeRequestedSwitches();
    SwitchState known = switches.state();
    SalesRecorder sold = known.sold();
    Changes kept = known.events() ? changes : changes.withoutInserts(Table.EVENTS);
    Changes all =
        sold == null
            ? kept.withoutInserts(Table.SALES)
            : sold.merge(kept, store.queries(), this::next);
    if (isJoined) {
      store.commit(all);
    } else {
      switches.commit(all, known);
    }
  }

  private void storeRequestedSwitches() {
    try {
      switches.storeRequested();
    } catch (OutcomeUnknownException ofTheSwitch) {
      throw new StoreUnavailableException("the shop's settings could not be stored", ofTheSwitch);
    }
  }
}

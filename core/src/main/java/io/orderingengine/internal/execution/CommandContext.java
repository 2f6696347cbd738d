package io.orderingengine.internal.execution;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.IdGenerator;
import io.orderingengine.internal.sales.SalesRecorder;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * What a command gets to run: rows, the time, new ids, and a commit, to which the engine adds its
 * own records. Thread-safe.
 *
 * @param clock the application's clock, truncated to microseconds like the times in databases
 * @param events whether commits contain events
 * @param sold adds the units sold to commits, or null
 */
public record CommandContext(
    OrderingStore store,
    InstantSource clock,
    IdBlocks blocks,
    boolean events,
    @Nullable SalesRecorder sold)
    implements IdGenerator {
  /** The same in a transaction of the application. */
  public CommandContext in(OrderingStore joined) {
    return new CommandContext(joined, clock, blocks, events, sold);
  }

  Rows read(RowKeys keys) {
    return store.read(keys);
  }

  public Instant now() {
    return clock.instant();
  }

  @Override
  public long next() {
    return blocks.take(1, store);
  }

  @Override
  public String key(long id) {
    return blocks.key(id);
  }

  DecisionContext decision(Rows rows, Instant now) {
    return new DecisionContext(rows, now, this, sold != null);
  }

  void commit(Changes changes) {
    Changes all = events ? changes : changes.withoutInserts(Table.EVENTS);
    store.commit(sold == null ? all : sold.merge(all, store.queries(), this::next));
  }
}

package io.orderingengine.internal.event;

import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.List;

/**
 * Schedules an immediate retry of the delayed events, given their {@code event_delay} rows. Skips a
 * row if its event is currently being delivered. Returns the number of rows that were rescheduled.
 */
record RetryDelayedEvents(List<EventDelayRow> delays) implements Command<Integer> {
  @Override
  public String kind() {
    return "retry-events";
  }

  @Override
  public RowKeys keys() {
    RowKeys.Builder keys = RowKeys.builder();
    delays.forEach(delay -> keys.row(Table.EVENT_DELAYS, delay.id()));
    return keys.build();
  }

  @Override
  public Decision<Integer> decide(DecisionContext context) {
    Instant now = context.now();
    int retried = 0;
    for (EventDelayRow each : delays) {
      EventDelayRow delay = context.find(Table.EVENT_DELAYS, each.id());
      if (delay != null && !Outbox.isLeased(delay, now)) {
        context.update(Table.EVENT_DELAYS, delay, delay.afresh(now));
        retried++;
      }
    }
    return Decision.accept(context, retried, 0);
  }
}

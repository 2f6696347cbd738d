package io.orderingengine.internal.event;

import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.EventSubject;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Schedules an immediate retry of the delayed events of one entity, such as an order. Returns
 * whether the entity has delayed events.
 *
 * @param eventId the id of the first delayed event. It is needed because entities of different
 *     types can have the same {@code subjectId}
 */
record RetrySubjectEvents(long subjectId, long eventId) implements Command<Boolean> {
  @Override
  public String kind() {
    return "retry-events";
  }

  private Stream<UniqueKey<EventDelayRow>> subjects() {
    return IntStream.range(0, EventSubject.KINDS)
        .mapToObj(kind -> Table.EVENT_DELAYS.key(EventSubject.of(subjectId, kind)));
  }

  @Override
  public RowKeys keys() {
    RowKeys.Builder keys = RowKeys.builder();
    subjects().forEach(keys::row);
    return keys.build();
  }

  @Override
  public Decision<Boolean> decide(DecisionContext context) {
    EventDelayRow delay =
        subjects()
            .map(context::find)
            .filter(Objects::nonNull)
            .max(Comparator.comparing(one -> one.eventId() == eventId))
            .orElse(null);
    if (delay == null || Outbox.isLeased(delay, context.now())) {
      return Decision.accept(context, delay != null, 0);
    }
    context.update(Table.EVENT_DELAYS, delay, delay.afresh(context.now()));
    return Decision.accept(context, true, delay.id());
  }
}

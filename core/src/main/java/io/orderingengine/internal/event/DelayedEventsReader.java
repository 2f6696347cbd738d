package io.orderingengine.internal.event;

import io.orderingengine.event.DelayedEvents;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.EventSubject;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads failed deliveries, each with the type of its first event. Thread-safe. */
public record DelayedEventsReader(QueryGateway reader) {
  public Page<DelayedEvents> page(
      PageRequest request, QueryGateway.PageQuery<EventDelayRow> query) {
    return reader.page(
        request,
        (queries, keyset) -> Delayed.of(query.rows(queries, keyset), queries),
        delayed -> QueryGateway.position(delayed.row),
        Delayed::view);
  }

  public Optional<DelayedEvents> of(long subject) {
    return reader.find(
        queries -> {
          EventDelayRow row = queries.find(Table.EVENT_DELAYS.key(subject));
          return row == null ? null : Delayed.of(List.of(row), queries).get(0);
        },
        Delayed::view);
  }

  /**
   * An {@code event_delay} row, and the first event that the row holds back. The event is null if
   * it has been delivered in the meantime, or if only a newer version can read it.
   */
  private record Delayed(EventDelayRow row, @Nullable EventRow event) {
    static List<Delayed> of(List<EventDelayRow> rows, StoreQueries queries) {
      Map<Long, EventRow> events =
          queries.find(Table.EVENTS, RowIds.of(rows, EventDelayRow::eventId)).stream()
              .collect(Collectors.toMap(EventRow::id, event -> event));
      return rows.stream().map(row -> new Delayed(row, events.get(row.eventId()))).toList();
    }

    DelayedEvents view() {
      return new DelayedEvents(
          EventSubject.id(row.subjectId()),
          row.eventId(),
          row.failures(),
          row.reason(),
          row.retryAt(),
          row.createdAt(),
          event == null ? null : event.eventType());
    }
  }
}

package io.orderingengine.internal.delivery;

import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.EventSubject;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Reads the outbox events that no {@code event_delay} row holds back. Thread-safe.
 *
 * <p>Stores written for the first version of the engine identify an event's {@linkplain
 * EventSubject entity} by its id alone, without its type. Such a store correctly omits delayed
 * order events, but still returns the delayed events of users, products, options and coupons. This
 * class filters out those events.
 */
final class UndelayedEventReader {
  private final OrderingStore store;

  UndelayedEventReader(OrderingStore store) {
    this.store = store;
  }

  /**
   * Returns roughly {@code limit} events that are not delayed. If every event read is delayed,
   * doubles the limit and reads again, because other events may follow.
   */
  List<EventRow> read(int limit) {
    List<EventRow> events = events(limit);
    List<EventRow> fresh = undelayed(events);
    return fresh.isEmpty() && events.size() >= limit ? read(2 * limit) : fresh;
  }

  private List<EventRow> undelayed(List<EventRow> events) {
    RowKeys.Builder keys = RowKeys.builder();
    events.stream()
        .filter(UndelayedEventReader::mayBeDelayed)
        .forEach(event -> keys.row(delay(event)));
    RowKeys delays = keys.build();
    if (delays.size() == 0) {
      return events;
    }
    Rows found = store.read(delays);
    return events.stream()
        .filter(event -> !mayBeDelayed(event) || found.find(delay(event)) == null)
        .toList();
  }

  /**
   * Returns whether an older store may have returned this event although it is delayed. Older
   * stores recognize only the delays of order events.
   */
  private static boolean mayBeDelayed(EventRow event) {
    return EventSubject.of(event) != event.subjectId();
  }

  private static UniqueKey<EventDelayRow> delay(EventRow event) {
    return Table.EVENT_DELAYS.key(EventSubject.of(event));
  }

  /**
   * Reads events starting at a random outbox partition (bucket), so that processes rarely compete
   * for the same partition. After the last partition, continues with the negative partition numbers
   * that earlier versions used.
   */
  private List<EventRow> events(int limit) {
    long first = ThreadLocalRandom.current().nextLong(EventRow.BUCKETS);
    List<EventRow> events = new ArrayList<>(events(first, EventRow.BUCKETS, limit));
    if (events.size() < limit) {
      events.addAll(events(-EventRow.BUCKETS, first, limit));
    }
    return events;
  }

  /**
   * Returns events from the outbox partitions {@code from} (inclusive) to {@code end} (exclusive).
   */
  private List<EventRow> events(long from, long end, int limit) {
    return store.queries().events(from, limit).stream()
        .takeWhile(event -> event.bucket() < end)
        .toList();
  }
}

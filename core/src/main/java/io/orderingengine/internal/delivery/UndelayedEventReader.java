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
 * Reads the outbox events whose subject is not blocked by a delay row. Thread-safe.
 *
 * <p>A store that was written for the first version of the engine identifies a {@linkplain
 * EventSubject subject} by its id alone. Such a store excludes the delayed events of orders, but
 * still returns those of users, products, options and coupons. This class filters them out.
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
   * Returns whether an older store could have missed this event's delay row, which is possible if
   * the subject number differs from the subject id.
   */
  private static boolean mayBeDelayed(EventRow event) {
    return EventSubject.of(event) != event.subjectId();
  }

  private static UniqueKey<EventDelayRow> delay(EventRow event) {
    return Table.EVENT_DELAYS.key(EventSubject.of(event));
  }

  /**
   * Reads events starting at a random bucket, so that processes rarely compete for the same bucket.
   * Wraps around to the negative bucket numbers, which earlier versions used.
   */
  private List<EventRow> events(int limit) {
    long first = ThreadLocalRandom.current().nextLong(EventRow.BUCKETS);
    List<EventRow> events = new ArrayList<>(events(first, EventRow.BUCKETS, limit));
    if (events.size() < limit) {
      events.addAll(events(-EventRow.BUCKETS, first, limit));
    }
    return events;
  }

  /** Returns events from the buckets {@code from} (inclusive) to {@code end} (exclusive). */
  private List<EventRow> events(long from, long end, int limit) {
    return store.queries().events(from, limit).stream()
        .takeWhile(event -> event.bucket() < end)
        .toList();
  }
}

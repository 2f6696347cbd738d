package io.orderingengine.internal.event;

import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.OrderingStore;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Reads the outbox events that no {@code event_delay} row holds back. Thread-safe. */
final class UndelayedEventReader {
  private final OrderingStore store;

  UndelayedEventReader(OrderingStore store) {
    this.store = store;
  }

  /**
   * Reads roughly {@code limit} events, starting at a random outbox partition (bucket), so that
   * processes rarely compete for the same partition. After the last partition, continues with the
   * negative partition numbers that stored events can have.
   */
  List<EventRow> read(int limit) {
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

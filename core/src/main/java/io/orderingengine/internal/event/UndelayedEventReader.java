package io.orderingengine.internal.event;

import io.orderingengine.internal.engine.execution.Deadline;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.EventSubject;
import io.orderingengine.spi.OrderingStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** Reads the outbox events that no {@code event_delay} row holds back. Thread-safe. */
final class UndelayedEventReader {
  private final OrderingStore store;

  private volatile Deadline nextScan = Deadline.after(Duration.ZERO);
  private volatile boolean hasScanned;

  UndelayedEventReader(OrderingStore store) {
    this.store = store;
  }

  /** Reads roughly {@code limit} events. Behind a backlog, those of orders come first. */
  List<EventRow> read(int limit) {
    List<EventRow> events = fromRandomBucket(limit);
    List<EventRow> others =
        events.stream().filter(event -> !EventSubject.isOrder(event.type())).toList();
    if (events.size() < limit || others.isEmpty() || !mayScan()) {
      return events;
    }

    long start = System.nanoTime();
    List<EventRow> ofOrders = store.queries().orderEvents(limit);
    nextScan = Deadline.after(Duration.ofNanos(System.nanoTime() - start));
    return ofOrders.isEmpty() ? events : Stream.concat(ofOrders.stream(), others.stream()).toList();
  }

  /**
   * Finding the orders' events scans the outbox, so it may take at most half of the time. It also
   * skips every second round, so that a slow handler reaches the other events.
   */
  private boolean mayScan() {
    boolean isDue = !hasScanned && nextScan.isExpired();
    hasScanned = isDue;
    return isDue;
  }

  /**
   * Starts at a random outbox partition (bucket), so that processes rarely compete for the same
   * partition. After the last partition, continues with the negative partition numbers that stored
   * events can have.
   */
  private List<EventRow> fromRandomBucket(int limit) {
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

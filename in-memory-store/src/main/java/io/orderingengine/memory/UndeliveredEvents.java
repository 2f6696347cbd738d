package io.orderingengine.memory;

import io.orderingengine.spi.EventRow;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The undelivered events. Sorting is deferred until the events are read or removed, so that commits
 * stay short. Guarded by the read-write lock in {@link InMemoryTables}.
 */
final class UndeliveredEvents {
  private final SortedSet<EventRow> sorted = new TreeSet<>(UndeliveredEvents::inDeliveryOrder);
  private final List<EventRow> unsorted = new ArrayList<>();

  /**
   * Compares events by delivery partition ({@code bucket}), then by the id of the changed entity,
   * the version and the event id.
   */
  private static int inDeliveryOrder(EventRow one, EventRow other) {
    int order = Long.compare(one.bucket(), other.bucket());
    order = order != 0 ? order : Long.compare(one.subjectId(), other.subjectId());
    order = order != 0 ? order : Long.compare(one.version(), other.version());
    return order != 0 ? order : Long.compare(one.id(), other.id());
  }

  void add(EventRow event) {
    unsorted.add(event);
  }

  void remove(EventRow event) {
    sort().remove(event);
  }

  /** Returns all events in delivery order. */
  SortedSet<EventRow> sorted() {
    return Collections.unmodifiableSortedSet(sort());
  }

  private synchronized SortedSet<EventRow> sort() {
    sorted.addAll(unsorted);
    unsorted.clear();
    return sorted;
  }
}

package io.orderingengine.jdbi.imports;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Determines whether and when an order of the source shop was shipped. */
final class SourceShipping {
  private final SourceRow order;
  private final StatusVocabulary.StatusReader statuses;
  private final @Nullable Instant recorded;

  SourceShipping(SourceRow order, StatusVocabulary.StatusReader statuses, Instant now) {
    this.order = order;
    this.statuses = statuses;
    Instant time = order.time("shipped_at"); // only planned if it is in the future
    recorded = time == null || time.isAfter(now) ? null : time;
  }

  boolean hasLeft() {
    return recorded != null || statuses.isShipped(order);
  }

  /** Asks about an order that would wait for its shipment, although its status sounds final. */
  void checkStatus() {
    if (!hasLeft() && statuses.isDone(order)) {
      order.report(ImportProblem.NOT_SHIPPED.of(order.textOrEmpty("status")), 0, "");
    }
  }

  /**
   * Returns the shipping time, or null if the order was not shipped. If only the status of an order
   * that is not cancelled indicates shipping, returns the order's modification time.
   */
  @Nullable Instant time(boolean isLive) {
    return recorded == null && isLive && hasLeft()
        ? order.time("modified_at", "order_date", "created_at")
        : recorded;
  }
}

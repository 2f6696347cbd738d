package io.orderingengine.jdbi.imports;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Determines whether and when an order of the source shop was shipped. */
final class SourceShipping {
  /** The largest difference between two time zones. A later shipping time is a planned one. */
  private static final Duration MAX_ZONE_ERROR = Duration.ofHours(26);

  /** The times of an order that lie in the future if they are read in the wrong zone. */
  private static final List<String> PAST_TIMES =
      List.of("shipped_at", "paid_at", "order_date", "created_at");

  private final SourceRow order;
  private final StatusVocabulary.StatusReader statuses;
  private final @Nullable Instant recorded;

  SourceShipping(SourceRow order, StatusVocabulary.StatusReader statuses, Instant now) {
    this.order = order;
    this.statuses = statuses;
    Instant time = order.time("shipped_at");
    recorded = time == null || time.isAfter(now) ? null : time;
    PAST_TIMES.stream()
        .filter(column -> isAheadByAZone(order.time(column), now))
        .findFirst()
        .ifPresent(column -> order.report(ImportProblem.TIME_AHEAD, column));
  }

  private static boolean isAheadByAZone(@Nullable Instant time, Instant now) {
    return time != null && time.isAfter(now) && time.isBefore(now.plus(MAX_ZONE_ERROR));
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

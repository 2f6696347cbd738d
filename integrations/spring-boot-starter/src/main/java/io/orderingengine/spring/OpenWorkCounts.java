package io.orderingengine.spring;

import io.orderingengine.OrderingEngine;
import io.orderingengine.report.OpenWork;
import io.orderingengine.spring.console.BackgroundRead;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.function.ToIntFunction;

/** Reads the engine's {@link OpenWork} counts, for metrics and health details. Thread-safe. */
final class OpenWorkCounts {
  /** The name and accessor of each counter in {@link OpenWork}, in declaration order. */
  static final List<Map.Entry<String, ToIntFunction<OpenWork>>> KINDS =
      List.of(
          Map.entry("stuckRefunds", OpenWork::stuckRefunds),
          Map.entry("reversedOrders", OpenWork::reversedOrders),
          Map.entry("overdueOrders", OpenWork::overdueOrders),
          Map.entry("shortages", OpenWork::shortages),
          Map.entry("deadLetters", OpenWork::deadLetters),
          Map.entry("refundedUnshippedOrders", OpenWork::refundedUnshippedOrders),
          Map.entry("strandedBalances", OpenWork::strandedBalances));

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final BackgroundRead<OpenWork> query;

  OpenWorkCounts(OrderingEngine engine) {
    query = new BackgroundRead<>("ordering-engine-health", () -> engine.reports().openWork());
  }

  /** Returns the counts by name, or an empty map if the read fails or times out. */
  Map<String, Integer> read() {
    Map<String, Integer> counts = new LinkedHashMap<>();
    try {
      OpenWork work = query.get(TIMEOUT);
      KINDS.forEach(kind -> counts.put(kind.getKey(), kind.getValue().applyAsInt(work)));
      return counts;
    } catch (CompletionException unreadable) {
      return Map.of();
    }
  }
}

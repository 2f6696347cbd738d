package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Reads waived amounts. The maps are empty if the application's decorator does not forward that.
 */
final class WaivedAmounts {
  private WaivedAmounts() {}

  static Map<OrderId, Money> of(OrderingEngine engine, List<Order> orders) {
    return orEmpty(() -> engine.reports().waived(orders.stream().map(Order::id).toList()));
  }

  static Map<LocalDate, Money> of(OrderingEngine engine, ReportPeriod period, ZoneId zone) {
    return orEmpty(() -> engine.reports().waived(period.first(), period.last(), zone));
  }

  private static <K> Map<K, Money> orEmpty(Supplier<Map<K, Money>> query) {
    try {
      return query.get();
    } catch (UnsupportedOperationException notForwarded) {
      return Map.of();
    }
  }
}

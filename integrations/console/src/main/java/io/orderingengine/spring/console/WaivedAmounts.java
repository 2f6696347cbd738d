package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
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

  /** Returns one order's waived amount, which its history tells if the reports do not. */
  static Money of(OrderingEngine engine, Order order) {
    Money reported = of(engine, List.of(order)).get(order.id());
    return reported != null
        ? reported
        : engine.orders().history(order.id()).stream()
            .takeWhile(entry -> entry.type() != OrderHistoryType.PAID)
            .filter(entry -> entry.type() == OrderHistoryType.REFUNDED && entry.units() == 0)
            .map(OrderHistoryEntry::amount)
            .reduce(Money.ZERO, Money::plus);
  }

  static Map<LocalDate, Money> of(OrderingEngine engine, ReportPeriod period, ZoneId zone) {
    return orEmpty(() -> engine.reports().waived(period.first(), period.last(), zone));
  }

  static <K, V> Map<K, V> orEmpty(Supplier<Map<K, V>> query) {
    try {
      return query.get();
    } catch (UnsupportedOperationException notForwarded) {
      return Map.of();
    }
  }
}

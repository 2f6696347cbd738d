package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.report.Charges;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The columns with the charges in the report and the exports. They are empty if the application's
 * decorator does not forward {@code Reports.charges}.
 */
final class ChargeColumns {
  static final List<Message> TITLES =
      List.of(Message.CHARGES_COLLECTED, Message.CHARGES_REFUNDED, Message.UNALLOCATED);

  private ChargeColumns() {}

  static Map<OrderId, Charges> read(OrderingEngine engine, List<Order> orders) {
    return WaivedAmounts.orEmpty(
        () -> engine.reports().charges(orders.stream().map(Order::id).toList()));
  }

  static Map<LocalDate, Charges> read(OrderingEngine engine, ReportPeriod period, ZoneId zone) {
    return WaivedAmounts.orEmpty(
        () -> engine.reports().charges(period.first(), period.last(), zone));
  }

  /** Returns a row's cells, followed by the charges. */
  static List<@Nullable Object> append(List<@Nullable Object> cells, @Nullable Charges charges) {
    List<@Nullable Object> row = new ArrayList<>(cells);
    row.add(charges == null ? null : charges.collected());
    row.add(charges == null ? null : charges.refunded());
    row.add(charges == null ? null : charges.unallocated());
    return row;
  }
}

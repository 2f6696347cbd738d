package io.orderingengine.internal.report;

import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sums the refunds without units that have lowered an amount due. */
final class Waivers {
  private Waivers() {}

  /** Returns the waived amount of each order that has one, by order id. */
  static Map<Long, Money> ofOrders(RowIds orderIds, StoreQueries queries) {
    return among(queries.ofOrders(Table.REFUNDS, orderIds), queries)
        .collect(Collectors.toMap(RefundRow::orderId, Waivers::amount, Money::plus));
  }

  /** Returns the waived amount of every day. */
  static Map<LocalDate, Money> ofDays(ReportDays days, StoreQueries queries) {
    Map<LocalDate, Money> waived = new TreeMap<>();
    days.dates().forEach(date -> waived.put(date, Money.ZERO));
    among(queries.deductedRefunds(days.start(), days.end()), queries)
        .forEach(
            row ->
                waived.merge(
                    days.dates().get(days.indexOf(row.createdAt())), amount(row), Money::plus));
    return Collections.unmodifiableMap(waived);
  }

  /** A refund from before schema version 7 had no units if its whole order has none. */
  private static Stream<RefundRow> among(List<RefundRow> refunds, StoreQueries queries) {
    List<RefundRow> deducted = refunds.stream().filter(row -> amount(row).isPositive()).toList();
    List<RefundRow> older = deducted.stream().filter(row -> row.units() == null).toList();
    Set<Long> withoutReturns =
        RowIds.of(older, RefundRow::orderId)
            .chunks()
            .flatMap(ids -> queries.orders(ids).stream())
            .filter(order -> order.items().stream().allMatch(item -> item.refunded() == 0))
            .map(order -> order.order().id())
            .collect(Collectors.toSet());
    return deducted.stream()
        .filter(
            row -> row.units() == null ? withoutReturns.contains(row.orderId()) : row.units() == 0);
  }

  private static Money amount(RefundRow row) {
    return Money.of(Objects.requireNonNullElse(row.deductedAmount(), 0L));
  }
}

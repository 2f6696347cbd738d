package io.orderingengine.internal.report;

import io.orderingengine.internal.order.OrderBatches;
import io.orderingengine.internal.order.history.OrderAccounts;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Money;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sums the refunds without units that have lowered an amount due. */
final class Waivers {
  private Waivers() {}

  /** Returns the waived amount of every day. */
  static Map<LocalDate, Money> ofDays(ReportDays days, StoreQueries queries) {
    List<RefundRow> all = queries.deductedRefunds(days.start(), days.end());
    RowIds older =
        RowIds.of(all.stream().filter(row -> row.units() == null).toList(), RefundRow::orderId);
    Set<Long> withReturns =
        OrderBatches.of(older, queries).stream()
            .flatMap(ids -> queries.orders(ids).stream())
            .filter(OrderAccounts::hasReturns)
            .map(order -> order.order().id())
            .collect(Collectors.toSet());

    Map<LocalDate, Money> waived = new TreeMap<>();
    days.dates().forEach(date -> waived.put(date, Money.ZERO));
    for (RefundRow row : all) {
      Money amount = OrderAccounts.waivedBy(row, withReturns.contains(row.orderId()));
      waived.merge(days.dates().get(days.indexOf(row.createdAt())), amount, Money::plus);
    }
    return Collections.unmodifiableMap(waived);
  }
}

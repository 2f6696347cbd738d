package io.orderingengine.internal.audit;

import io.orderingengine.internal.order.mapper.ExchangeEncoding;
import io.orderingengine.internal.order.model.Goods;
import io.orderingengine.internal.order.model.Line;
import io.orderingengine.order.Exchange;
import io.orderingengine.spi.ItemExchangeRow;
import io.orderingengine.spi.OrderRows;
import java.util.List;

/** The audit rules that compare exchanges with their old and new items. */
final class ExchangeAuditRules {
  private final SumComparison units;
  private final SumComparison value;

  ExchangeAuditRules(SumComparisons comparisons) {
    units = comparisons.of("exchanged units of order");
    value = comparisons.of("value of exchange");
  }

  void exchange(ItemExchangeRow row) {
    units.actual(row.orderId(), row.quantity());
  }

  void order(OrderRows order, List<Exchange> exchanges) {
    Goods goods = ExchangeEncoding.goods(order, exchanges);
    for (Exchange exchange : exchanges) {
      value.actual(exchange.id(), exchange.value().amount());
      for (Line line : goods.lines()) {
        units.expected(
            order.order().id(),
            line.id() == exchange.replacementItemId() ? line.units().ordered() : 0);
        if (line.id() == exchange.returnedItemId()
            && line.units().takenBack() >= exchange.quantity()) {
          value.expected(exchange.id(), nearestValue(exchange, line, goods));
        }
      }
    }
  }

  /** The value of a part of an item depends on the rounding of earlier returns, by at most 1. */
  private static long nearestValue(Exchange exchange, Line old, Goods goods) {
    long stored = exchange.value().amount();
    long ofFirstUnits = goods.valueOf(old, exchange.quantity());
    return old.units().takenBack() > exchange.quantity() && Math.abs(stored - ofFirstUnits) <= 1
        ? stored
        : ofFirstUnits;
  }
}

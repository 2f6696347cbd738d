package io.orderingengine.internal.audit;

import io.orderingengine.internal.command.order.OrderExchanges;
import io.orderingengine.spi.ItemExchangeRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;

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

  void order(OrderRows order, OrderExchanges exchanges) {
    for (ItemExchangeRow row : exchanges.rows()) {
      value.actual(row.id(), row.amount());
      for (OrderItemRow item : order.items()) {
        units.expected(item.orderId(), item.id() == row.replacementItemId() ? item.quantity() : 0);
        if (item.id() == row.returnedItemId() && item.refunded() >= row.quantity()) {
          value.expected(row.id(), nearestValue(row, item, exchanges));
        }
      }
    }
  }

  /** The value of a part of an item depends on the rounding of earlier returns, by at most 1. */
  private static long nearestValue(
      ItemExchangeRow row, OrderItemRow old, OrderExchanges exchanges) {
    long ofFirstUnits = exchanges.valueOf(old, row.quantity());
    return old.refunded() > row.quantity() && Math.abs(row.amount() - ofFirstUnits) <= 1
        ? row.amount()
        : ofFirstUnits;
  }
}

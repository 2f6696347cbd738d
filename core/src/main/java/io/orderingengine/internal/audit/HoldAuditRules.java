package io.orderingengine.internal.audit;

import io.orderingengine.internal.order.mapper.HoldEncoding;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.spi.OrderChangeRow;
import io.orderingengine.spi.Table;

/** The audit rule that compares an order's holds with those that its history has left. */
final class HoldAuditRules {
  private final SumComparison holds;

  HoldAuditRules(SumComparisons comparisons) {
    holds = comparisons.of("number of holds of order");
  }

  void order(LoadedOrder order) {
    holds.actual(order.id(), HoldEncoding.decode(order.row()).names().size());
    for (OrderChangeRow change : order.get(Table.ORDER_CHANGES)) {
      switch (change.kind()) {
        case HOLD_PLACED -> holds.expected(order.id(), 1);
        case HOLD_RELEASED -> holds.expected(order.id(), -1);
        default -> {}
      }
    }
  }
}

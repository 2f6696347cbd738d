package io.orderingengine.internal.audit;

import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ShipmentItemRow;
import java.util.Objects;

/** The audit rules that compare shipments with their order items, orders and options. */
final class ShipmentAuditRules {
  private final SumComparison ofItem;
  private final SumComparison ofOrder;
  private final SumComparison ofOption;
  private final SumComparison returned;
  private final SumComparison shippedAt;

  ShipmentAuditRules(SumComparisons comparisons) {
    ofItem = comparisons.of("shipped units of order item");
    ofOrder = comparisons.of("units in the shipments of order");
    ofOption = comparisons.of("units in the shipments of option");
    returned = comparisons.of("returned units of order item");
    shippedAt = comparisons.of("number of shipping times of order");
  }

  void shipmentItem(ShipmentItemRow row) {
    long units = row.voidedAt() == null ? row.quantity() : 0;
    ofItem.expected(row.orderItemId(), units);
    ofOrder.actual(row.orderId(), units);
    ofOption.actual(row.productDetailId(), units);
  }

  void order(OrderRows rows) {
    OrderRow order = rows.order();
    long inShipments = 0;
    long toShip = 0;
    for (OrderItemRow item : rows.items()) {
      long shipped = Objects.requireNonNullElse(item.shipped(), 0L);
      ofItem.actual(item.id(), shipped);
      ofOption.expected(item.productDetailId(), shipped);
      inShipments += shipped;
      toShip += item.unitsToShip(null);
      long stored = Objects.requireNonNullElse(item.returned(), 0L);
      long most = order.shippedAt() == null ? Math.min(item.refunded(), shipped) : item.refunded();
      returned.actual(item.id(), stored);
      returned.expected(item.id(), Math.max(0, Math.min(stored, most)));
    }
    ofOrder.expected(order.id(), inShipments);
    if (inShipments > 0 && toShip == 0) {
      shippedAt.actual(order.id(), order.shippedAt() == null ? 0 : 1);
      shippedAt.expected(order.id(), 1);
    }
  }
}

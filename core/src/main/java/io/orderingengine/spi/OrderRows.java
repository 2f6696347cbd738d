package io.orderingengine.spi;

import io.orderingengine.order.OrderStatus;
import java.util.List;

/** An order's row, its items in ascending id order, and its payment. */
public record OrderRows(OrderRow order, List<OrderItemRow> items, PaymentRow payment) {
  /**
   * Returns how many units of an item are reserved: they are sold, but still in the warehouse. A
   * shipped or cancelled order reserves none.
   */
  public long reserved(OrderItemRow item) {
    boolean isOpen = order.status() != OrderStatus.CANCELLED && order.shippedAt() == null;
    return isOpen ? item.quantity() - item.refunded() : 0;
  }
}

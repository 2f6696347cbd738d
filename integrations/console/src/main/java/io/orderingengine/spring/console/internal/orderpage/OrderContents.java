package io.orderingengine.spring.console.internal.orderpage;

import io.orderingengine.order.OrderDetails;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.spring.console.internal.order.DisplayedItems;
import io.orderingengine.spring.console.internal.order.OrderForm;
import org.jspecify.annotations.Nullable;

/** The part of an order's page that {@link Orders#details} reads at one moment. */
record OrderContents(OrderDetails details) {
  static OrderContents read(Orders orders, OrderId id) {
    return new OrderContents(orders.details(id).orElseThrow());
  }

  DisplayedItems items() {
    return new DisplayedItems(details.order(), details.exchanges());
  }

  /** Returns null if the order has no tax rates. */
  @Nullable ReceiptTax tax(OrderForm form) {
    TaxBreakdown tax = details.tax();
    return tax == null ? null : new ReceiptTax(form, tax, details.creditNotes());
  }
}

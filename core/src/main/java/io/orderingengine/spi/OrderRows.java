package io.orderingengine.spi;

import java.util.List;

/** An order's row, its items in ascending id order, and its payment. */
public record OrderRows(OrderRow order, List<OrderItemRow> items, PaymentRow payment) {}

package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.Confirmation.Done;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.EnumSet;
import java.util.Set;

/** A command that an operator can apply to many orders. */
enum BulkCommand {
  CANCEL("cancel-orders", Message.CANCEL_ORDERS, Message.CANCEL_COUNT, Message.CANCEL_ORDERS_HINT),
  REFUND("refund-orders", Message.REFUND_ORDERS, Message.REFUND_COUNT, Message.REFUND_HINT);

  final String code;
  final Message title;
  final Message button;
  final Message hint;

  BulkCommand(String code, Message title, Message button, Message hint) {
    this.code = code;
    this.title = title;
    this.button = button;
    this.hint = hint;
  }

  /**
   * Returns the states that an eligible order can be in, so that the query skips the finished ones.
   */
  Set<OrderState> states() {
    return switch (this) {
      case CANCEL ->
          EnumSet.of(
              OrderState.AWAITING_PAYMENT,
              OrderState.AWAITING_SHIPMENT,
              OrderState.PAYMENT_REVERSED,
              OrderState.REFUNDED);
      case REFUND ->
          EnumSet.of(OrderState.AWAITING_SHIPMENT, OrderState.SHIPPED, OrderState.REFUNDED);
    };
  }

  boolean appliesTo(Order order) {
    return states().contains(order.state())
        && (this == CANCEL ? OrderActions.canCancel(order) : OrderActions.canRefund(order));
  }

  /**
   * Returns whether an order needs the command no more, because an earlier run or another operator
   * was first.
   */
  boolean isDone(Order order) {
    return order.status() == OrderStatus.CANCELLED
        || (this == REFUND && order.refundedAmount().equals(order.paymentAmount()));
  }

  /** Runs the command if the order is as shown. */
  Outcome<Done> run(OrderingEngine engine, ShownOrder shown, String reason) {
    Orders orders = engine.orders().ifVersion(shown.version()).withReason(reason);
    return switch (this) {
      case CANCEL ->
          orders
              .cancel(shown.id())
              .map(order -> new Done("", RefundTracking.untracked(order, engine), Money.ZERO));
      case REFUND ->
          orders.refund(shown.id(), shown.refund()).map(refund -> Done.of("", refund, engine));
    };
  }
}

package io.orderingengine.spring.console.internal.orderlist;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.internal.action.ActionResult;
import io.orderingengine.spring.console.internal.order.GuardedRefund;
import io.orderingengine.spring.console.internal.order.OrderStates;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Set;

/** A command that an operator can apply to many orders. */
public enum BulkCommand {
  CANCEL("cancel-orders", Message.CANCEL_ORDERS, Message.CANCEL_COUNT, Message.CANCEL_ORDERS_HINT),
  REFUND("refund-orders", Message.REFUND_ORDERS, Message.REFUND_COUNT, Message.REFUND_ORDERS_HINT),
  REFUND_UNITS(
      "refund-units", Message.REFUND_UNITS, Message.REFUND_COUNT, Message.REFUND_UNITS_HINT),
  SHIP("ship-orders", Message.SHIP_ORDERS, Message.SHIP_COUNT, Message.SHIP_ORDERS_HINT);

  public final String code;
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
   * Returns the order states to which this command can apply, so that the query can exclude all
   * other orders.
   */
  Set<OrderState> states() {
    return switch (this) {
      case CANCEL -> OrderStates.CANCELLABLE;
      case REFUND ->
          EnumSet.of(OrderState.AWAITING_SHIPMENT, OrderState.SHIPPED, OrderState.REFUNDED);
      case REFUND_UNITS ->
          EnumSet.complementOf(
              EnumSet.of(OrderState.CANCELLED, OrderState.EXPIRED, OrderState.TOPPED_UP));
      case SHIP -> EnumSet.of(OrderState.AWAITING_SHIPMENT);
    };
  }

  boolean appliesTo(Order order) {
    return states().contains(order.state())
        && switch (this) {
          case CANCEL -> OrderStates.canCancel(order);
          case REFUND -> OrderStates.offersRefund(order);
          case REFUND_UNITS -> order.state() != OrderState.AWAITING_PAYMENT;
          case SHIP -> OrderStates.canShip(order);
        };
  }

  /** Returns the state of an order after this command. */
  OrderState target() {
    return switch (this) {
      case CANCEL -> OrderState.CANCELLED;
      case REFUND, REFUND_UNITS -> OrderState.REFUNDED;
      case SHIP -> OrderState.SHIPPED;
    };
  }

  /**
   * Returns the order's id and version, and the amount that this command would refund. Uses the
   * order's own amounts, because thousands of dry runs would take too long. Only {@link
   * UnitRefundReview} asks the engine.
   */
  DisplayedOrder toDisplayed(Order order) {
    Money refund =
        switch (this) {
          case CANCEL -> OrderStates.heldForRefund(order);
          case REFUND -> order.refundableAmount();
          case REFUND_UNITS, SHIP -> Money.ZERO;
        };
    return new DisplayedOrder(order.id(), order.version(), refund);
  }

  /**
   * Returns whether the order is already in the state that this command produces, for example
   * because another operator submitted the same action first.
   */
  boolean isAlreadyApplied(Order order, PageContext context) {
    boolean isCancelled = order.status() == OrderStatus.CANCELLED;
    return switch (this) {
      case CANCEL -> isCancelled;
      case REFUND -> isCancelled || order.refundedAmount().equals(order.paymentAmount());
      case REFUND_UNITS ->
          new UnitRefund(UnitRefund.submitted(context).options(), /* includesShipped= */ true)
              .unitsOf(order)
              .isEmpty();
      case SHIP -> order.shippedAt() != null;
    };
  }

  /**
   * Runs this command if the order's version is still the version that the operator saw. If the
   * idempotency key was already used, returns the original result.
   */
  Outcome<ActionResult> run(
      Orders view,
      DisplayedOrder shown,
      String key,
      boolean tracksRefunds,
      OrderingEngine engine,
      PageContext context) {
    Orders orders = view.ifVersion(shown.version());
    return switch (this) {
      case CANCEL ->
          orders.cancel(shown.id(), key).map(order -> ActionResult.of(order, tracksRefunds));
      case REFUND ->
          orders
              .refund(shown.id(), shown.refund(), key)
              .map(refund -> ActionResult.of(refund, tracksRefunds));
      case REFUND_UNITS -> {
        NewRefund units = UnitRefund.submitted(context).decode(shown, context);
        yield new GuardedRefund(engine, shown.id(), units)
            .runIfPermitted(orders, Objects.requireNonNull(units.fee()), key)
            .map(refund -> ActionResult.of(refund, tracksRefunds));
      }
      case SHIP -> orders.ship(shown.id(), NewShipment.ofRest(), key).map(ActionResult::of);
    };
  }
}

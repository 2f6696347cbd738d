package io.orderingengine.spring.console;

import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Shipment;
import io.orderingengine.value.Money;
import java.util.Set;

/** Tells from an order alone, without a query, which actions may apply to it. */
final class OrderStates {
  static final Set<OrderState> CANCELLABLE =
      Set.of(
          OrderState.AWAITING_PAYMENT,
          OrderState.AWAITING_SHIPMENT,
          OrderState.PAYMENT_REVERSED,
          OrderState.REFUNDED);

  private OrderStates() {}

  static boolean canCancel(Order order) {
    return CANCELLABLE.contains(order.state()) && !hasShippedUnits(order);
  }

  /**
   * Returns whether the order has units to ship. Even a fully refunded order can have such units,
   * because refunding an amount of money rather than specific items leaves the units reserved.
   */
  static boolean canShip(Order order) {
    return (order.state() == OrderState.AWAITING_SHIPMENT || order.state() == OrderState.REFUNDED)
        && hasUnitsToShip(order);
  }

  static boolean canRecordLeft(Order order) {
    return order.state() == OrderState.PAYMENT_REVERSED && hasUnitsToShip(order);
  }

  static boolean hasUnitsToShip(Order order) {
    return order.items().stream().anyMatch(item -> item.toShip() > 0);
  }

  static boolean hasShippedUnits(Order order) {
    return order.shippedAt() != null || order.items().stream().anyMatch(item -> item.shipped() > 0);
  }

  static boolean isActive(Order order, Shipment shipment) {
    return shipment.voidedAt() == null && order.status() != OrderStatus.CANCELLED;
  }

  /** Returns whether the order is a debt, unlike a checkout that the customer may still abandon. */
  static boolean isDebt(Order order) {
    return order.toPay().isPositive()
        && (order.status() != OrderStatus.PLACED || order.expiresAt() == null);
  }

  /**
   * Returns whether to offer a refund. To only lower an amount due, operators waive it or write it
   * off.
   */
  static boolean offersRefund(Order order) {
    return order.status() == OrderStatus.PAID
        && order.refundableAmount().compareTo(order.toPay()) > 0;
  }

  /** Returns whether a refund of an amount forgives a debt, as a waiver does. */
  static boolean wouldWaive(Order order) {
    return order.toPay().isPositive() && !offersRefund(order);
  }

  static Money held(Order order) {
    return order.heldFromBalance().plus(order.heldFromProviders());
  }
}

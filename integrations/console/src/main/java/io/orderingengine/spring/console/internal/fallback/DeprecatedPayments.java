package io.orderingengine.spring.console.internal.fallback;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.Optional;

/** Adapts the console to shops that use the deprecated payment calls. */
@SuppressWarnings("deprecation")
public final class DeprecatedPayments {

  private DeprecatedPayments() {}

  /**
   * Returns the amount that the operator must refund manually for a cancelled order, if the shop
   * does not track refunds.
   */
  public static Money toReturn(Order cancelled) {
    return cancelled.toReturn();
  }

  /**
   * Returns the part of a refund that the operator must send manually, if the shop does not track
   * refunds.
   */
  public static Money toReturn(Refund refund) {
    return refund.toReturn();
  }

  /** Records a payment of the amount due in a shop that does not track refunds. */
  public static Outcome<Order> confirm(Orders orders, Order order, PaymentEvent payment) {
    return orders.confirmPayment(order.id(), payment.paymentId(), payment.amount());
  }

  /**
   * Finds the order for a payment that {@code confirmPayment} rejected, such as a late or duplicate
   * payment.
   */
  public static Optional<Order> byRejectedPayment(OrderingEngine engine, String reference) {
    try {
      return engine.repayments().findByReference(reference).stream()
          .findFirst()
          .flatMap(repayment -> engine.orders().find(repayment.orderId()));
    } catch (IllegalStateException notKept) {
      return Optional.empty();
    }
  }
}

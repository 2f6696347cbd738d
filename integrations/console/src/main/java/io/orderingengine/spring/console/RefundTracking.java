package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.order.Repayments;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Adapts the console to shops that use the deprecated payment calls, or do not track provider
 * refunds.
 */
@SuppressWarnings("deprecation")
final class RefundTracking {
  private RefundTracking() {}

  /** Returns an order's pending refunds, or none if the shop does not track them. */
  static List<PendingRefund> pending(OrderingEngine engine, Order order) {
    return engine.payments().tracksRefunds()
        ? engine.payments().pendingRefunds(order.id())
        : List.of();
  }

  /**
   * Returns the deprecated view, which exists only with a refund handler or {@code
   * repayments(true)}.
   */
  private static Optional<Repayments> repayments(OrderingEngine engine) {
    try {
      return Optional.of(engine.repayments());
    } catch (IllegalStateException unset) {
      return Optional.empty();
    }
  }

  /** Returns what the operator must refund through the provider after a cancellation. */
  static Money untracked(Order cancelled, OrderingEngine engine) {
    return untracked(cancelled.toReturn(), engine);
  }

  /** Returns what the operator must refund through the provider after a refund. */
  static Money untracked(Refund refund, OrderingEngine engine) {
    return untracked(refund.toReturn(), engine);
  }

  private static Money untracked(Money toReturn, OrderingEngine engine) {
    return toReturn.isPositive() && !engine.payments().tracksRefunds() ? toReturn : Money.ZERO;
  }

  /** Records a payment of the amount due in a shop that does not track refunds. */
  static Outcome<Order> confirmUntracked(Orders orders, Order order, PaymentEvent payment) {
    return orders.confirmPayment(order.id(), payment.paymentId(), payment.amount());
  }

  /** Returns when a cancellation made a provider refund due, even if the refund was sent since. */
  static Optional<Instant> cancelledAt(OrderingEngine engine, Order order) {
    return repayments(engine).stream()
        .flatMap(repayments -> repayments.of(order.id()).stream())
        .filter(repayment -> repayment.reason() == RepaymentReason.CANCELLATION)
        .map(Repayment::createdAt)
        .min(Comparator.naturalOrder());
  }

  /**
   * Finds the order of a payment that {@code confirmPayment} rejected, such as a late or duplicate
   * one.
   */
  static Optional<Order> byRejectedPayment(OrderingEngine engine, String reference) {
    return repayments(engine).stream()
        .flatMap(repayments -> repayments.findByReference(reference).stream())
        .findFirst()
        .flatMap(repayment -> engine.orders().find(repayment.orderId()));
  }
}

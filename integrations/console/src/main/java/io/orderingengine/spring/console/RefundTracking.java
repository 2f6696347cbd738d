package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.Repayment;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.order.Repayments;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.PageRequest;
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
  private static final PageRequest RECENT = PageRequest.newestFirst(200);

  private RefundTracking() {}

  /**
   * Returns whether the shop tracks refunds, or can start to because it has no provider payment
   * yet.
   */
  static boolean isOn(OrderingEngine engine) {
    try {
      var unused = engine.payments().pendingRefunds(PageRequest.oldestFirst(1));
      return true;
    } catch (IllegalStateException off) {
      return false;
    }
  }

  /** Returns an order's pending refunds, or none if the shop does not track them. */
  static List<PendingRefund> pending(OrderingEngine engine, Order order) {
    try {
      return engine.payments().pendingRefunds(order.id());
    } catch (IllegalStateException off) {
      return List.of();
    }
  }

  /** Returns the deprecated view, which exists only if tracking is set explicitly. */
  private static Optional<Repayments> repayments(OrderingEngine engine) {
    try {
      return Optional.of(engine.repayments());
    } catch (IllegalStateException unset) {
      return Optional.empty();
    }
  }

  /** Returns what the operator must refund through the provider after a cancellation. */
  static Money untracked(Order cancelled, OrderingEngine engine) {
    return repayments(engine).isPresent() ? Money.ZERO : cancelled.toReturn();
  }

  /** Returns what the operator must refund through the provider after a refund. */
  static Money untracked(Refund refund, OrderingEngine engine) {
    return repayments(engine).isPresent() ? Money.ZERO : refund.toReturn();
  }

  /**
   * Returns whether the shop certainly tracks refunds. Otherwise the console must not record a
   * ledger event: that starts tracking, and an application that sends refunds itself would get no
   * more amounts to send.
   */
  static boolean hasStarted(OrderingEngine engine) {
    return repayments(engine).isPresent()
        || (isOn(engine)
            && engine.orders().page(OrderQuery.all(), RECENT).items().stream()
                .anyMatch(order -> order.payment().reference() != null));
  }

  /** Records a payment of the amount due without starting to track refunds. */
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

package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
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
   * Records a payment. An ordinary payment must not start refund tracking, because an application
   * that sends refunds itself would get no amounts to send from then on.
   */
  static Outcome<Order> recordPayment(
      OrderingEngine engine, Order order, PaymentEvent payment, String reason) {
    boolean isOrdinary =
        order.status() == OrderStatus.PLACED
            && payment.amount().equals(order.toPay())
            && engine.payments().history(order.id()).isEmpty();
    return repayments(engine).isPresent() || (!isOrdinary && isOn(engine))
        ? engine
            .payments()
            .ifVersion(order.version())
            .withReason(reason)
            .record(order.id(), payment)
        : engine
            .orders()
            .ifVersion(order.version())
            .withReason(reason)
            .confirmPayment(order.id(), payment.paymentId(), payment.amount());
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

package io.orderingengine.internal.command.order;

import static io.orderingengine.internal.command.order.NullableAmounts.zeroIfNull;

import io.orderingengine.check.RowEdit;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.PaymentRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * An order's status, and the times of its transitions. Not thread-safe.
 *
 * <p>The status only moves forward: from placed to paid, and from either to cancelled. The time and
 * the id of the payment are set once, when the order becomes paid.
 */
final class OrderLifecycle {
  private OrderStatus status;
  private boolean isExpired;
  private @Nullable Instant deadline;
  private @Nullable Instant acceptedAt;
  private @Nullable Instant paidAt;

  /** The id of the provider payment that paid the order, or null. */
  private @Nullable String paymentId;

  private long openPayments;

  OrderLifecycle(OrderRow row, PaymentRow payment) {
    status = row.status();
    isExpired = row.isExpired();
    deadline = row.expiresAt();
    acceptedAt = row.acceptedAt();
    paidAt = payment.paidAt();
    paymentId = payment.reference();
    openPayments = zeroIfNull(row.openPayments());
  }

  void acceptUnpaid(Instant now) {
    acceptedAt = now;
  }

  void moveDeadline(Instant next) {
    deadline = next;
  }

  /** Marks the order as paid: by this provider payment, or from the balance if it is null. */
  void markPaid(@Nullable String byPayment, Instant now) {
    status = OrderStatus.PAID;
    paidAt = now;
    paymentId = byPayment;
  }

  void cancel() {
    status = OrderStatus.CANCELLED;
  }

  void expire() {
    cancel();
    isExpired = true;
  }

  void openPayment() {
    openPayments++;
  }

  void closePayment() {
    openPayments--;
  }

  OrderStatus status() {
    return status;
  }

  boolean isExpired() {
    return isExpired;
  }

  @Nullable Instant deadline() {
    return deadline;
  }

  @Nullable Instant acceptedAt() {
    return acceptedAt;
  }

  @Nullable Instant paidAt() {
    return paidAt;
  }

  @Nullable String paymentId() {
    return paymentId;
  }

  long openPayments() {
    return openPayments;
  }

  boolean wasPaid() {
    return status == OrderStatus.PAID || paidAt != null;
  }

  /** Returns the payment deadline, or null if there is none or the order was accepted unpaid. */
  @Nullable Instant expiresAt() {
    return acceptedAt == null ? deadline : null;
  }

  /** Returns whether the order is paid, or was accepted unpaid. */
  boolean isConfirmed() {
    return status == OrderStatus.PAID || isAcceptedUnpaid();
  }

  boolean isAcceptedUnpaid() {
    return status == OrderStatus.PLACED && acceptedAt != null;
  }

  /** Returns whether the order is unpaid and has a payment deadline. */
  boolean awaitsPayment() {
    return status == OrderStatus.PLACED && expiresAt() != null;
  }

  boolean isPaidFromBalance() {
    return paymentId == null && (paidAt != null || status == OrderStatus.PAID);
  }

  void writeTo(RowEdit<OrderRow> row) {
    row.set(OrderRow::status).to(status);
    row.set(OrderRow::isExpired).to(isExpired);
    row.set(OrderRow::expiresAt).to(deadline);
    row.set(OrderRow::acceptedAt).to(acceptedAt);
  }
}

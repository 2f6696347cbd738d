package io.orderingengine.internal.history;

import static io.orderingengine.order.OrderHistoryType.ACCEPTED;
import static io.orderingengine.order.OrderHistoryType.CANCELLED;
import static io.orderingengine.order.OrderHistoryType.COUPON_CHANGED;
import static io.orderingengine.order.OrderHistoryType.COUPON_RETURNED;
import static io.orderingengine.order.OrderHistoryType.EXPIRED;
import static io.orderingengine.order.OrderHistoryType.PAYMENT_RECEIVED;
import static io.orderingengine.order.OrderHistoryType.REFUNDED;
import static io.orderingengine.order.OrderHistoryType.REFUND_FAILED;
import static io.orderingengine.order.OrderHistoryType.SHIPMENT_VOIDED;
import static io.orderingengine.order.OrderHistoryType.SHIPPED;

import io.orderingengine.order.OrderHistoryType;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * One fact from an order's rows, and its effect on the order's money. {@link Replay} turns steps
 * into history entries. Used by one thread.
 */
final class Step {
  /** Ids order the steps of one instant, because a process hands them out in ascending order. */
  static final Comparator<Step> RECORDED_FIRST =
      Comparator.<Step, Instant>comparing(step -> step.time).thenComparingLong(step -> step.id);

  final OrderHistoryType type;
  final Instant time;

  /** The id of the step's row, or 0 if it has none. */
  final long id;

  long amount;
  long units;
  @Nullable String paymentId;
  @Nullable String reference;
  @Nullable String reason;

  /** The change of what the customer has to pay in the end. */
  long priceChange;

  /** The change of the money from the balance. */
  long balanceChange;

  /** The part of a provider refund that the ledger had not counted before. */
  long sent;

  /** Whether the step can only have happened to a paid order. */
  boolean followsPayment;

  /** Whether the step is a refund that the order owed when the refund was created. */
  boolean wasOwed;

  Step(OrderHistoryType type, Instant time, long id) {
    this.type = type;
    this.time = time;
    this.id = id;
  }

  Step amount(long value) {
    amount = value;
    return this;
  }

  Step units(long value) {
    units = value;
    return this;
  }

  boolean is(OrderHistoryType other) {
    return type == other;
  }

  boolean isCancellation() {
    return is(CANCELLED) || is(EXPIRED);
  }

  boolean precedesPayment() {
    return is(COUPON_CHANGED) || is(ACCEPTED);
  }

  /** Returns whether this step can only have happened after another, whatever their times. */
  boolean follows(Step other) {
    return switch (other.type) {
      case COUPON_CHANGED -> is(ACCEPTED) || isCancellation();
      case ACCEPTED -> is(SHIPPED) || is(REFUNDED) || isCancellation();
      case SHIPPED ->
          (is(SHIPMENT_VOIDED) && id == other.id) || is(COUPON_RETURNED) || isCancellation();
      case SHIPMENT_VOIDED, REFUNDED -> isCancellation();
      case REFUND_SENT -> is(REFUND_FAILED) && id == other.id;
      default -> false;
    };
  }

  /** Returns whether the step is a provider's event other than a receipt. */
  boolean followsReceipt() {
    return paymentId != null && !is(PAYMENT_RECEIVED);
  }
}

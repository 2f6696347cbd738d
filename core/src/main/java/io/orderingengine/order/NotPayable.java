package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The order cannot be paid, because it is already paid, was cancelled or has expired.
 *
 * @param orderId the order
 * @param status the order's status; {@code PLACED} if the order has expired but is not cancelled
 *     yet
 * @param toReturn deprecated: the provider payment that {@code confirmPayment} rejected, or zero.
 *     Use {@code engine.payments()} instead
 */
public record NotPayable(OrderId orderId, OrderStatus status, Money toReturn) implements Rejection {
  /** Creates a rejection for an attempt to pay from the balance. {@code toReturn} is zero. */
  public NotPayable(OrderId orderId, OrderStatus status) {
    this(orderId, status, Money.ZERO);
  }

  @Override
  public String code() {
    return "NOT_PAYABLE";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    String reason =
        status == OrderStatus.PLACED
            ? "Order %s has expired; place a new order.".formatted(orderId)
            : "Order %s is %s and cannot be paid.".formatted(orderId, status);
    return toReturn.isPositive()
        ? reason + " The " + toReturn + " that was paid must go back to the payer."
        : reason;
  }

  /**
   * Returns the amount of the provider payment that {@link Orders#confirmPayment} rejected. The
   * amount is zero if the shop tracks refunds and the engine was built without calling {@code
   * repayments(...)}.
   *
   * <p>An engine built with {@code repayments(true)} returns the amount but also tracks the refund,
   * so do not send it yourself. Without tracking, the application must refund the amount.
   * Confirming the payment again returns the same rejection, so send the refund with an idempotency
   * key derived from the payment's reference.
   *
   * @deprecated Use {@code engine.payments().record(...)}, which also accepts late and duplicate
   *     payments.
   */
  @Deprecated
  @Override
  public Money toReturn() {
    return toReturn;
  }
}

package io.orderingengine.order;

import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The order cannot be paid: it has already been paid, or was cancelled, or has expired.
 *
 * @param orderId the order
 * @param status its status; PLACED if it has expired
 * @param toReturn the money paid outside the engine that the application must return to the payer,
 *     or zero. Without {@link Repayments} the engine does not remember whether it has: confirming
 *     the same payment again gives the same rejection. So return it under an idempotency key of the
 *     payment provider, made from the reference of the payment
 */
public record NotPayable(OrderId orderId, OrderStatus status, Money toReturn) implements Rejection {
  /** A rejected payment from a balance, with nothing to return. */
  public NotPayable(OrderId orderId, OrderStatus status) {
    this(orderId, status, Money.ZERO);
  }

  /**
   * Returns what {@link Orders#confirmPayment} has refused and the application must refund. It is
   * zero on an engine that follows the shop's refund tracking.
   *
   * @deprecated Report payments with {@code engine.payments().record(...)}, which refuses none.
   */
  @Deprecated
  @Override
  public Money toReturn() {
    return toReturn;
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
}

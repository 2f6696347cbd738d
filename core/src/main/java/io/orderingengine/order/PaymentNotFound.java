package io.orderingengine.order;

import io.orderingengine.support.Truncate;
import io.orderingengine.value.Rejection;

/**
 * No payment was recorded with this reference. A refund's webhook can arrive before the payment's
 * webhook, so let the provider retry the webhook.
 *
 * @param reference the provider's id of the payment
 * @deprecated Only {@link Repayments} returns this rejection. Use {@code
 *     engine.payments().record(...)}, which accepts events in any order.
 */
@Deprecated
public record PaymentNotFound(String reference) implements Rejection {
  @Override
  public String code() {
    return "PAYMENT_NOT_FOUND";
  }

  @Override
  public Kind kind() {
    return Kind.NOT_FOUND;
  }

  @Override
  public String message() {
    return "No payment %s was reported.".formatted(Truncate.value(reference));
  }
}

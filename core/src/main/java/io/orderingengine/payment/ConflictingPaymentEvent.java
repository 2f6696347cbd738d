package io.orderingengine.payment;

import io.orderingengine.support.Truncate;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The same payment event was already recorded with a different amount.
 *
 * @param event the event that was rejected
 * @param recordedAmount the amount in the ledger
 */
public record ConflictingPaymentEvent(PaymentEvent event, Money recordedAmount)
    implements Rejection {
  /** Creates the rejection. A refund key of more than 255 characters is shortened. */
  public ConflictingPaymentEvent {
    if (event.refundKey() != null) {
      event = event.withRefundKey(Truncate.value(event.refundKey()));
    }
  }

  @Override
  public String code() {
    return "CONFLICTING_PAYMENT_EVENT";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Event '%s' of payment '%s' was recorded with the amount %s, not %s."
        .formatted(event.id(), event.paymentId(), recordedAmount, event.amount());
  }
}

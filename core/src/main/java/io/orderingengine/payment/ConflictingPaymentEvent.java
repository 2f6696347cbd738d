package io.orderingengine.payment;

import io.orderingengine.support.Truncate;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The same payment event or transfer was already recorded with a different amount.
 *
 * @param event the event that was rejected
 * @param recordedAmount the amount in the ledger; for a transfer, after its corrections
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
    if (event.type() == PaymentEvent.Type.RECEIVED) {
      return ("Transfer '%s' has the amount %s, not %s; to change it, correct it to zero and call"
              + " recordTransfer, or record further money under another reference.")
          .formatted(event.paymentId(), recordedAmount, event.amount());
    }
    return "Event '%s' of payment '%s' was recorded with the amount %s, not %s."
        .formatted(event.id(), event.paymentId(), recordedAmount, event.amount());
  }
}

package io.orderingengine.spring.console.internal.order;

import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Transfer;

/** Distinguishes the corrections of wrongly recorded payments from chargebacks. */
public final class Corrections {
  private Corrections() {}

  /** Returns whether {@code correctPayment} has made the event. */
  public static boolean includes(PaymentEvent event) {
    return event.type() == PaymentEvent.Type.REVERSED
        && Transfer.isTransfer(event.paymentId())
        && event.id().startsWith("corrected-");
  }

  /**
   * Returns whether the entry is a correction. A payment that is no transfer is corrected by a
   * reversal whose id begins with {@code correction-}, and stored orders have such reversals.
   */
  public static boolean includes(OrderHistoryEntry entry) {
    return entry.type() == OrderHistoryType.PAYMENT_CORRECTED
        || (entry.type() == OrderHistoryType.CHARGED_BACK
            && entry.reference() != null
            && entry.reference().startsWith("correction-"));
  }
}

package io.orderingengine.handlers;

import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;

/** A simulated operator who resolves stuck refunds by following the documented procedure. */
record Operator(RefundHistory history, Payments payments, boolean looksUp) {
  /**
   * Retries a refund, or pays it by bank transfer.
   *
   * @param isListed whether the handler lists the provider's events, in which case the operator can
   *     retry without first looking up the provider's refunds
   */
  void resolve(PendingRefund refund, boolean paysManually, boolean isListed) {
    boolean isManual = paysManually || refund.paymentId().equals(Books.TRANSFER);
    if (looksUp && (isManual || !isListed)) {
      history.books.all(PaymentEvent.Type.REFUNDED).toList().forEach(history::deliver);
    }
    history.log((isManual ? "manual " : "retry ") + refund);
    if (!isManual) {
      var unused = payments.retryRefund(refund.id());
    } else if (payments.recordManualRefund(refund.id()).fold(order -> true, rejection -> false)) {
      history.checkOwed(refund.amount());
      history.books.paidManually += refund.amount().amount();
    }
  }
}

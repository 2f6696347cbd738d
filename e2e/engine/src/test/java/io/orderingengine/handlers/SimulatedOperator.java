package io.orderingengine.handlers;

import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;

/** A simulated operator who resolves stuck refunds by following the documented procedure. */
record SimulatedOperator(RefundScenario scenario, Payments payments, boolean looksUp) {
  /**
   * Retries a refund, or pays it by bank transfer.
   *
   * @param isListed whether the refund handler can list the provider's events. If so, the operator
   *     can retry without first looking up the provider's refunds.
   */
  void resolve(PendingRefund refund, boolean paysManually, boolean isListed) {
    boolean isManual = paysManually || refund.paymentId().equals(PaymentRecords.TRANSFER);
    if (looksUp && (isManual || !isListed)) {
      scenario.books.all(PaymentEvent.Type.REFUNDED).toList().forEach(scenario::deliver);
    }
    scenario.log((isManual ? "manual " : "retry ") + refund);
    if (!isManual) {
      var unused = payments.retryRefund(refund.id());
    } else if (payments.recordManualRefund(refund.id()).fold(order -> true, rejection -> false)) {
      scenario.checkOwed(refund.amount());
      scenario.books.paidManually += refund.amount().amount();
    }
  }
}

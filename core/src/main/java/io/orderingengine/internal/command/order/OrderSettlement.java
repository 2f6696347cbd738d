package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.internal.command.ledger.PendingRefundReconciler;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.RepaymentReason;

/**
 * Reconciles an order with its payments after every operation. Marks the order as paid if the
 * payments cover its price, and refunds any excess.
 *
 * @param isTracked whether refund tracking is on, so that the engine sends the resulting refunds
 */
record OrderSettlement(OrderAggregate aggregate, boolean isTracked) {
  void settle() {
    markPaidIfCovered(aggregate.facts(), aggregate.ledger());
    refundExcess(aggregate.facts(), aggregate.ledger());
  }

  private void markPaidIfCovered(OrderFacts order, PaymentLedger ledger) {
    long part = order.money().providerPart();
    if (order.status() == OrderStatus.PLACED && (part == 0 || ledger.heldOnReceipt() >= part)) {
      order.lifecycle().markPaid(part == 0 ? null : payingPayment(ledger), ledger.now());
    }
  }

  private String payingPayment(PaymentLedger ledger) {
    String reported = aggregate.reportedPayment();
    return reported == null || ledger.payment(reported).isRefused()
        ? ledger.largestPayment().id()
        : reported;
  }

  private void refundExcess(OrderFacts order, PaymentLedger ledger) {
    long owed = order.settleWith(ledger);
    // Refunds of partial payments are always tracked. The application would not send these refunds
    // itself, because no API result reports them.
    boolean isPartial =
        order.lifecycle().paymentId() == null && aggregate.factsBefore().money().held() > 0;
    String preferred = ledger.hasReceivedMore() ? aggregate.reportedPayment() : null;
    new PendingRefundReconciler(ledger, isTracked || isPartial)
        .settle(owed, preferred, reason(order, ledger));
  }

  private RepaymentReason reason(OrderFacts order, PaymentLedger ledger) {
    if (aggregate.change().isRefund()) {
      return RepaymentReason.REFUND;
    }
    return order.status() == OrderStatus.CANCELLED && !ledger.hasReceivedMore()
        ? RepaymentReason.CANCELLATION
        : RepaymentReason.UNUSABLE_PAYMENT;
  }
}

package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.internal.command.ledger.PendingRefundReconciler;
import io.orderingengine.internal.command.ledger.ProviderPayment;
import io.orderingengine.internal.command.ledger.ProviderRefund;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.RepaymentReason;
import java.util.List;

/**
 * Reconciles an order with its payments after every operation. Marks the order as paid if the
 * payments cover its price, and refunds any excess.
 *
 * @param isTracked whether refund tracking is on, so that the engine sends the resulting refunds
 */
record OrderSettlement(OrderAggregate aggregate, boolean isTracked) {
  /** Settles the order, and returns the ledger entries that must become store credit. */
  List<ProviderRefund> settle() {
    markPaidIfCovered(aggregate.facts(), aggregate.ledger());
    return refundExcess(aggregate.facts(), aggregate.ledger());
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

  private List<ProviderRefund> refundExcess(OrderFacts order, PaymentLedger ledger) {
    long owed = order.settleWith(ledger);
    // Refunds of partial payments are always tracked. The application would not send these refunds
    // itself, because no API result reports them.
    boolean isPartial =
        order.lifecycle().paymentId() == null && aggregate.factsBefore().money().held() > 0;
    String preferred = ledger.hasReceivedMore() ? aggregate.reportedPayment() : null;
    var refunds = new PendingRefundReconciler(ledger, isTracked || isPartial);
    RepaymentReason reason = reason(order, ledger);
    long granted = aggregate.factsBefore().money().entitled() - order.money().entitled();
    List<ProviderRefund> credits =
        grantsCredit() ? refunds.settleAsCredit(owed, granted, reason) : List.of();
    refunds.settle(owed - ProviderPayment.sum(credits.stream()), preferred, reason);
    return credits;
  }

  private boolean grantsCredit() {
    return aggregate.options().asCredit()
        && (aggregate.change() == OrderChangeType.REFUNDED
            || aggregate.change() == OrderChangeType.CANCELLED);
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

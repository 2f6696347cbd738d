package io.orderingengine.internal.command.ledger;

import io.orderingengine.order.RepaymentReason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a ledger's pending refunds equal to the amount that is owed.
 *
 * @param isTracked false if the application sends the money itself, so that it counts as sent
 */
public record RefundQueue(PaymentLedger ledger, boolean isTracked) {
  /**
   * Withdraws and adds pending refunds. A refused payment is owed in full. No payment owes more
   * than it holds.
   *
   * @param owed what the order holds beyond what the shop may keep
   * @param preferred the payment to refund before the largest, or null
   */
  public void settle(long owed, @Nullable String preferred, RepaymentReason reason) {
    for (ProviderPayment payment : ledger.payments()) {
      withdrawBeyond(Math.max(0, payment.held()), payment.refunds());
      if (payment.isRefused() && payment.available() > 0) {
        owe(payment, payment.available(), RepaymentReason.UNUSABLE_PAYMENT);
      }
    }
    Stream<ProviderRefund> ofOrder =
        ledger.refunds().filter(refund -> !ledger.payment(refund.paymentId()).isRefused());
    long missing = owed - withdrawBeyond(owed, ofOrder);
    while (missing > 0) {
      ProviderPayment payment = paymentToRefund(preferred);
      long amount = Math.min(missing, payment.available());
      owe(payment, amount, reason);
      missing -= amount;
    }
  }

  private ProviderPayment paymentToRefund(@Nullable String preferred) {
    return Optional.ofNullable(preferred)
        .or(() -> Optional.ofNullable(ledger.predecessor()).map(ProviderRefund::paymentId))
        .map(ledger::payment)
        .filter(payment -> !payment.isRefused() && payment.available() > 0)
        .orElseGet(ledger::largestPayment);
  }

  /**
   * Withdraws pending refunds until their sum fits, and returns that sum. The newest goes first,
   * and one that may have been sent goes last.
   */
  private long withdrawBeyond(long limit, Stream<ProviderRefund> refunds) {
    List<ProviderRefund> pending =
        refunds
            .filter(ProviderRefund::isPending)
            .sorted(
                Comparator.comparing(
                    refund -> !refund.hasUnknownOutcome() && !refund.isLeased(ledger.now())))
            .toList();
    long sum = ProviderPayment.sum(pending.stream());
    for (int i = pending.size() - 1; sum > limit; i--) {
      ledger.withdraw(pending.get(i));
      sum -= pending.get(i).amount();
    }
    return sum;
  }

  /** Adds a pending refund. One that follows a failed refund also continues its backoff. */
  private void owe(ProviderPayment payment, long amount, RepaymentReason cause) {
    ProviderRefund earlier = ledger.predecessor();
    RepaymentReason reason =
        earlier == null || earlier.reason() == RepaymentReason.RETURNED_ELSEWHERE
            ? cause
            : earlier.reason();
    ProviderRefund refund = ledger.addRefund(payment.id(), amount, reason);
    if (!isTracked) {
      refund.markSent(null, refund.entryId().createdAt());
    } else if (earlier != null && earlier.isReported() && earlier.attempts().count() > 0) {
      String error = "the provider reported that refund " + earlier.providerId() + " failed";
      refund.attempts().countAtLeast(earlier.attempts().count());
      refund.attempts().backOff(error, ledger.now());
    }
  }
}

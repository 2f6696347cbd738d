package io.orderingengine.internal.command.ledger;

import io.orderingengine.order.RepaymentReason;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Keeps a ledger's open entries equal to the refund that is owed. */
public record RefundQueue(PaymentLedger ledger) {
  /**
   * Withdraws and adds open entries. A refused payment is owed whole. No payment owes more than it
   * holds.
   *
   * @param owed what the order holds beyond what the shop may keep
   * @param preferred the payment to refund before the largest, or null
   * @param isTracked false if the application sends the money itself, so that it counts as sent
   */
  public void settle(
      long owed, @Nullable String preferred, RepaymentReason reason, boolean isTracked) {
    for (String id : ledger.paymentIds()) {
      withdraw(ledger.entries(id), Math.max(0, ledger.held(id)));
      if (ledger.isRefused(id) && ledger.available(id) > 0) {
        owe(id, ledger.available(id), RepaymentReason.UNUSABLE_PAYMENT, isTracked);
      }
    }
    long missing =
        owed - withdraw(ledger.entries().filter(entry -> !ledger.isRefused(entry.paymentId)), owed);
    String first =
        preferred == null && ledger.replaced != null ? ledger.replaced.paymentId : preferred;
    while (missing > 0) {
      String id =
          first != null && !ledger.isRefused(first) && ledger.available(first) > 0
              ? first
              : ledger.largest();
      long amount = Math.min(missing, ledger.available(id));
      owe(id, amount, reason, isTracked);
      missing -= amount;
    }
  }

  /**
   * Withdraws open entries until their sum fits, and returns that sum. The newest goes first, and
   * one that may have been sent goes last.
   */
  private long withdraw(Stream<LedgerEntry> entries, long most) {
    List<LedgerEntry> open =
        entries
            .filter(LedgerEntry::isOpen)
            .sorted(
                Comparator.comparing(
                    entry -> !entry.hasUnknownOutcome() && !entry.isLeased(ledger.now())))
            .toList();
    long sum = PaymentLedger.sum(open.stream());
    for (int i = open.size() - 1; sum > most; i--) {
      ledger.fail(open.get(i));
      sum -= open.get(i).amount();
    }
    return sum;
  }

  /** Adds an open entry. One that follows a failed refund also continues its backoff. */
  private void owe(String paymentId, long amount, RepaymentReason reason, boolean isTracked) {
    LedgerEntry replaced = ledger.replaced;
    boolean follows = replaced != null && replaced.reason() != RepaymentReason.RETURNED_ELSEWHERE;
    LedgerEntry entry =
        ledger.add(
            paymentId, amount, replaced != null && follows ? replaced.reason() : reason, false);
    if (!isTracked) {
      entry.payOut(null, entry.row.createdAt());
    } else if (replaced != null && replaced.eventId != null && replaced.attempts > 0) {
      entry.attempts = replaced.attempts;
      RefundAttempts.backOff(
          entry, "the provider reported that refund " + replaced.eventId + " failed", ledger.now());
    }
  }
}

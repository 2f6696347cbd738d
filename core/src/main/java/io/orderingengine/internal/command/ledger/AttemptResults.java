package io.orderingengine.internal.command.ledger;

import io.orderingengine.internal.command.ledger.RefundAttempts.Attempt;
import io.orderingengine.internal.command.ledger.RefundAttempts.Lease;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Records the attempts that did not complete their refund. An attempt may end after its lease has
 * passed to another sender, whose lease then stays as it is.
 */
public record AttemptResults(PaymentLedger ledger) {
  /** Records that the provider's events could not be listed, so that no request was sent. */
  public void listingFailed(Lease lease, String error) {
    Attempts attempts = ledger.refund(lease.refundId()).attempts();
    attempts.countUnsent();
    if (attempts.isUnder(lease)) {
      attempts.endLease();
    }
    if (!attempts.isLeased(ledger.now())) {
      attempts.backOff(error, ledger.now());
    }
  }

  /** Records an unknown outcome. The lease stays, because the provider may still be working. */
  public void failed(Attempt attempt, String error) {
    leasedRefund(attempt).ifPresent(refund -> refund.attempts().backOff(error, ledger.now()));
  }

  /** Records a definite refusal. It ends the key, unless an earlier request may have succeeded. */
  public void refused(Attempt attempt, String error) {
    leasedRefund(attempt)
        .ifPresent(
            refund -> {
              endWithoutEffect(attempt, refund.attempts());
              boolean needsNewKey = refund.isPending() && !refund.hasUnknownOutcome();
              (needsNewKey ? ledger.renew(refund) : refund).attempts().backOff(error, ledger.now());
            });
  }

  /** Records that the handler does not know the payment. */
  public void paymentUnknown(Attempt attempt, String error) {
    leasedRefund(attempt)
        .ifPresent(
            refund -> {
              endWithoutEffect(attempt, refund.attempts());
              refund.attempts().giveUp(error);
            });
  }

  private static void endWithoutEffect(Attempt attempt, Attempts attempts) {
    attempts.endLease();
    if (!attempt.isRepeat()) {
      attempts.resolve();
    }
  }

  /**
   * Returns whether the id that a handler has returned belongs to another refund. Recording it
   * would not lower the amount owed, so the same money would be sent again under a new key.
   */
  public boolean belongsToAnotherRefund(Attempt attempt, String providerId) {
    ProviderRefund request = ledger.refund(attempt.lease().refundId());
    ProviderRefund known = ledger.payment(request.paymentId()).refund(providerId).orElse(null);
    return known != null
        && (request.isPending() || request.hasUnknownOutcome())
        && (known.amount() != request.amount() || !mayAnswer(known, attempt.unresolvedSince()));
  }

  /** A webhook without the key can overtake the provider's response. */
  private static boolean mayAnswer(ProviderRefund known, Instant requestedAt) {
    Instant reportedAt = Objects.requireNonNull(known.progress().closedAt());
    return requestedAt.equals(known.attempts().unresolvedSince())
        || (!known.answersARequest() && reportedAt.isAfter(requestedAt));
  }

  /** Leaves a refund to an operator, because its request got the id of another refund. */
  public void misidentified(Attempt attempt, String error) {
    leasedRefund(attempt).ifPresent(refund -> refund.attempts().endLease());
    ledger.refund(attempt.lease().refundId()).attempts().giveUp(error);
  }

  private Optional<ProviderRefund> leasedRefund(Attempt attempt) {
    return Optional.of(ledger.refund(attempt.lease().refundId()))
        .filter(refund -> refund.attempts().isUnder(attempt.lease()));
  }
}

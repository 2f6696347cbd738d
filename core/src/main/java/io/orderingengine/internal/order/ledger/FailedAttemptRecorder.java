package io.orderingengine.internal.order.ledger;

import io.orderingengine.internal.order.ledger.RefundScheduler.Attempt;
import io.orderingengine.internal.order.ledger.RefundScheduler.Lease;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/**
 * Records refund attempts that did not succeed. If another sender has taken over the refund's lease
 * by the time an attempt ends, that sender's lease is left unchanged.
 */
public record FailedAttemptRecorder(PaymentLedger ledger) {
  /**
   * Records that the refund request was not sent, because the payment's events could not be fetched
   * from the provider.
   */
  public void listingFailed(Lease lease, String error) {
    RefundRetryState attempts = ledger.refund(lease.refundId()).attempts();
    attempts.countUnsent();
    if (attempts.isHeldBy(lease)) {
      attempts.endLease();
    }
    if (!attempts.isLeased(ledger.clockTime())) {
      attempts.backOff(error, ledger.clockTime());
    }
  }

  /**
   * Records an attempt with an unknown outcome. Keeps the lease, because the provider may still be
   * processing the request.
   */
  public void failed(Attempt attempt, String error) {
    leasedRefund(attempt).ifPresent(refund -> refund.attempts().backOff(error, ledger.clockTime()));
  }

  /**
   * Records that the provider refused the request. The retry gets a new idempotency key, unless an
   * earlier request with the current key may have succeeded.
   */
  public void refused(Attempt attempt, String error) {
    leasedRefund(attempt)
        .ifPresent(
            refund -> {
              endWithoutEffect(attempt, refund.attempts());
              boolean needsNewKey = refund.isPending() && !refund.hasUnknownOutcome();
              (needsNewKey ? ledger.renew(refund) : refund)
                  .attempts()
                  .backOff(error, ledger.clockTime());
            });
  }

  /**
   * Records that the refund handler did not recognize the payment, and escalates the refund to an
   * operator.
   */
  public void paymentUnknown(Attempt attempt, String error) {
    leasedRefund(attempt)
        .ifPresent(
            refund -> {
              endWithoutEffect(attempt, refund.attempts());
              refund.attempts().giveUp(error);
            });
  }

  private static void endWithoutEffect(Attempt attempt, RefundRetryState attempts) {
    attempts.endLease();
    if (!attempt.isRepeat()) {
      attempts.resolve();
    }
  }

  /**
   * Returns whether the id from the refund handler already belongs to a different refund. Recording
   * such an id would not reduce the amount owed, so the engine would send the refund again with a
   * new idempotency key.
   */
  public boolean belongsToAnotherRefund(Attempt attempt, String providerId) {
    ProviderRefund request = ledger.refund(attempt.lease().refundId());
    ProviderRefund known = ledger.payment(request.paymentId()).refund(providerId).orElse(null);
    return known != null
        && (request.isPending() || request.hasUnknownOutcome())
        && (known.amount() != request.amount() || !mayBeResultOf(known, attempt.unresolvedSince()));
  }

  /**
   * Returns whether the recorded refund {@code known} could be the result of the request sent at
   * {@code requestedAt}. A result can be recorded before the provider responds, because the webhook
   * can arrive first and need not contain the idempotency key.
   */
  private static boolean mayBeResultOf(ProviderRefund known, Instant requestedAt) {
    Instant reportedAt = Objects.requireNonNull(known.progress().closedAt());
    return known.attempts().isCandidateFor(requestedAt)
        || (!known.isResultOfRequest() && reportedAt.isAfter(requestedAt));
  }

  /**
   * Escalates a refund to an operator because the refund handler returned the provider id of a
   * different refund.
   */
  public void misidentified(Attempt attempt, String error) {
    leasedRefund(attempt).ifPresent(refund -> refund.attempts().endLease());
    ledger.refund(attempt.lease().refundId()).attempts().giveUp(error);
  }

  private Optional<ProviderRefund> leasedRefund(Attempt attempt) {
    return Optional.of(ledger.refund(attempt.lease().refundId()))
        .filter(refund -> refund.attempts().isHeldBy(attempt.lease()));
  }
}

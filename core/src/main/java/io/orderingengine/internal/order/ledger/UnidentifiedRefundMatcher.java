package io.orderingengine.internal.order.ledger;

import io.orderingengine.internal.order.ledger.ProviderRefund.State;
import io.orderingengine.order.RepaymentReason;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the refunds that a provider reports against a payment's unidentified refunds, so that no
 * refund is counted twice.
 *
 * <p>An <em>unidentified</em> refund is a sent refund without a provider id. Stored data has them
 * as lump sums from an upgrade or an import, and as refunds that the application sent itself. If a
 * payment has none, a reported refund is simply added as sent.
 *
 * <p>Otherwise the reported refund <em>consumes</em> unidentified refunds: it replaces them, up to
 * its own amount. A refund that the engine requested consumes nothing. The consumed amount is
 * stored, so that it can be restored if the engine turns out to have requested the refund.
 *
 * <p>A refund that is reported without an idempotency key may belong to a request with an unknown
 * outcome. Such a refund consumes nothing until a different refund is confirmed as that request's
 * result.
 */
public record UnidentifiedRefundMatcher(PaymentLedger ledger, ProviderPayment payment) {

  /**
   * Records a refund that the provider has reported. If possible, reuses an existing ledger entry
   * with the same amount. The totals are the same either way, but reuse preserves the entry's id.
   */
  ProviderRefund addReported(String providerId, long amount) {
    Instant requestedAt = requestWithoutCandidate(amount);
    Optional<ProviderRefund> reused = Optional.empty();
    long matched = 0;
    if (requestedAt == null) {
      reused = unidentified().filter(refund -> refund.amount() == amount).findFirst();
      matched = reused.isPresent() ? amount : consume(amount);
    }
    if (matched == 0) {
      reused =
          withAmount(amount)
              .filter(refund -> refund.isPending() && !refund.hasUnknownOutcome())
              .findFirst();
    }
    RepaymentReason reason =
        matched == 0 ? RepaymentReason.RETURNED_ELSEWHERE : RepaymentReason.REFUND;
    ProviderRefund refund = reused.orElseGet(() -> ledger.addRefund(payment.id(), amount, reason));
    refund.markSent(providerId, ledger.now());
    refund.match().setAmount(matched);
    refund.attempts().markCandidateFor(requestedAt);
    return refund;
  }

  /**
   * Finds a refund request for this amount whose outcome is unknown, and returns its start time, or
   * null if there is none. Skips a request if a reported refund is already marked as its possible
   * result.
   */
  private @Nullable Instant requestWithoutCandidate(long amount) {
    return withAmount(amount)
        .filter(ProviderRefund::hasUnknownOutcome)
        .map(request -> request.attempts().unresolvedSince())
        .filter(requestedAt -> payment.candidateResult(requestedAt).isEmpty())
        .findAny()
        .orElse(null);
  }

  /**
   * Undoes the match between {@code result} and the unidentified refunds, because {@code result}
   * has turned out to be a refund that the engine requested. If another refund was marked as the
   * possible result of that request, that other refund is matched against the unidentified refunds
   * instead.
   */
  void exclude(ProviderRefund result, @Nullable Instant requestedAt) {
    restore(result);
    payment
        .candidateResult(requestedAt)
        .ifPresent(
            report -> {
              report.attempts().resolve();
              // If both reports have the same time, restore has already matched this one.
              long matched = report.match().amount();
              report.match().setAmount(matched + consume(report.amount() - matched));
            });
  }

  /**
   * Marks up to {@code amount} of the unidentified refunds as replaced, and returns the replaced
   * amount.
   */
  private long consume(long amount) {
    long rest = amount;
    for (ProviderRefund refund : unidentified().toList()) {
      if (rest > 0) {
        refund.end(State.REPLACED, ledger.now());
        addLumpSum(refund, refund.amount() - rest);
        rest = Math.max(0, rest - refund.amount());
      }
    }
    return amount - rest;
  }

  /**
   * Undoes the match between a reported refund and the unidentified refunds. The freed amount is
   * first matched against refunds that were reported later. Any remainder becomes a new
   * unidentified refund.
   */
  void restore(ProviderRefund report) {
    long rest = report.match().amount();
    report.match().setAmount(0);
    for (ProviderRefund later : payment.refunds().toList()) {
      if (later != report
          && later.isReported()
          && !later.match().isUntyped()
          && !later.attempts().wasAttempted()
          && !later.entryId().createdAt().isBefore(report.match().changedAt())) {
        long used = Math.min(rest, later.amount() - later.match().amount());
        later.match().setAmount(later.match().amount() + used);
        rest -= used;
      }
    }
    addLumpSum(report, rest);
  }

  private void addLumpSum(ProviderRefund source, long amount) {
    if (amount > 0) {
      ledger
          .add(
              new ProviderRefund(
                  ledger.newId().withoutKey(), payment.id(), amount, source.reason()))
          .markSent(null, Objects.requireNonNull(source.progress().closedAt()));
    }
  }

  private Stream<ProviderRefund> unidentified() {
    return payment.refunds().filter(refund -> refund.is(State.SENT) && !refund.isReported());
  }

  private Stream<ProviderRefund> withAmount(long amount) {
    return payment.refunds().filter(refund -> refund.amount() == amount);
  }
}

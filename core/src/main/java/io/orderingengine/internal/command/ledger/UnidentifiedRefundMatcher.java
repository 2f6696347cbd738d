package io.orderingengine.internal.command.ledger;

import io.orderingengine.internal.command.ledger.ProviderRefund.State;
import io.orderingengine.order.RepaymentReason;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the refunds that a provider reports against a payment's unidentified refunds, so that no
 * refund is counted twice. An unidentified refund is a sent refund without a provider id. It comes
 * from the deprecated {@code done} method, from running without refund tracking, or from a lump sum
 * written by an upgrade or import. If there are none, a reported refund is simply added as sent.
 *
 * <p>A reported refund first consumes unidentified refunds, unless it is the result of a request by
 * the engine. The consumed amount is stored, and is restored if the refund later turns out to be
 * such a result. A reported refund that has no idempotency key and may belong to an unresolved
 * request consumes nothing until that request is resolved by a different refund.
 */
public record UnidentifiedRefundMatcher(PaymentLedger ledger, ProviderPayment payment) {
  /** Adds a refund that the provider has reported. */
  ProviderRefund addReported(String providerId, long amount) {
    return add(providerId, amount, refund -> true);
  }

  /**
   * Adds a refund that was reported through the deprecated API. It may be a chargeback, so it
   * consumes only lump sums, and only if they can contain its amount. The remainder of a partly
   * consumed refund also counts as a lump sum.
   */
  public ProviderRefund addUntyped(String providerId, long amount) {
    Predicate<ProviderRefund> isLumpSum = refund -> refund.entryId().key() == null;
    boolean isContained =
        amount <= ProviderPayment.sum(unidentified().filter(isLumpSum))
            || withAmount(amount).anyMatch(refund -> refund.is(State.REPLACED));
    ProviderRefund refund = add(providerId, amount, isLumpSum.and(any -> isContained));
    refund.match().setUntyped(true);
    return refund;
  }

  /**
   * Records a reported refund, reusing an entry with the same amount if possible. Reuse does not
   * affect any sum, but preserves the entry id that a refund job on the deprecated API refers to.
   */
  private ProviderRefund add(String providerId, long amount, Predicate<ProviderRefund> mayConsume) {
    Instant requestedAt = requestWithoutCandidate(amount);
    Optional<ProviderRefund> reused = Optional.empty();
    long matched = 0;
    if (requestedAt == null) {
      reused = unidentified().filter(refund -> refund.amount() == amount).findFirst();
      matched = reused.isPresent() ? amount : consume(amount, mayConsume);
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
   * Returns the start time of an unresolved request for this amount that has no candidate result
   * yet, or null.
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
   * Excludes the confirmed result of an engine request from matching. Any other refund that was a
   * candidate result for the request is matched instead.
   */
  void exclude(ProviderRefund result, @Nullable Instant requestedAt) {
    restore(result);
    payment
        .candidateResult(requestedAt)
        .ifPresent(
            report -> {
              report.attempts().resolve();
              report.match().setAmount(consume(report.amount(), refund -> true));
            });
  }

  /** Consumes up to {@code amount} of the unidentified refunds, and returns the amount consumed. */
  private long consume(long amount, Predicate<ProviderRefund> mayConsume) {
    long rest = amount;
    for (ProviderRefund refund : unidentified().filter(mayConsume).toList()) {
      if (rest > 0) {
        refund.end(State.REPLACED, ledger.now());
        addLumpSum(refund, refund.amount() - rest);
        rest = Math.max(0, rest - refund.amount());
      }
    }
    return amount - rest;
  }

  /**
   * Restores the amount that {@code report} has consumed. Refunds reported later consume the amount
   * first, and the rest becomes a lump sum.
   */
  void restore(ProviderRefund report) {
    long rest = report.match().amount();
    report.match().setAmount(0);
    for (ProviderRefund later : payment.refunds().toList()) {
      if (later != report
          && later.isReported()
          && !later.match().isUntyped()
          && later.attempts().count() == 0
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

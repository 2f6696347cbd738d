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
 * Matches a payment's reported refunds with those that were recorded without a provider's id: by
 * the deprecated {@code done}, without refund tracking, or as a lump sum of an upgrade or import.
 * Without such refunds, a report simply adds a sent refund.
 *
 * <p>An unidentified refund must not count again when the provider reports it. So a report first
 * uses up unidentified refunds, unless it is the result of one of the engine's own requests. It
 * stores how much it has used, and gives that back if it turns out to be such a result. A report
 * without a key that may answer an unresolved request uses up nothing until that request turns out
 * to have another result.
 */
public record UnidentifiedRefunds(PaymentLedger ledger, ProviderPayment payment) {
  /** Adds a refund that the provider has reported. */
  ProviderRefund addReported(String providerId, long amount) {
    return add(providerId, amount, refund -> true);
  }

  /**
   * Adds money that a deprecated call has reported. It may be a chargeback, so it uses up only lump
   * sums, and only if they can contain it. The rest of a sent refund is such a sum, if another
   * refund was reported first and took a part.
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
   * Reuses an entry with the same amount if there is one. That changes no sum, but keeps the id
   * that a deprecated refund job knows.
   */
  private ProviderRefund add(String providerId, long amount, Predicate<ProviderRefund> mayUseUp) {
    Instant requestedAt = unansweredRequest(amount);
    Optional<ProviderRefund> reused = Optional.empty();
    long matched = 0;
    if (requestedAt == null) {
      reused = unidentified().filter(refund -> refund.amount() == amount).findFirst();
      matched = reused.isPresent() ? amount : useUp(amount, mayUseUp);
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
    refund.attempts().mayAnswer(requestedAt);
    return refund;
  }

  /** Returns when an unresolved request for this amount began that no report may answer yet. */
  private @Nullable Instant unansweredRequest(long amount) {
    return withAmount(amount)
        .filter(ProviderRefund::hasUnknownOutcome)
        .map(request -> request.attempts().unresolvedSince())
        .filter(requestedAt -> payment.possibleAnswer(requestedAt).isEmpty())
        .findAny()
        .orElse(null);
  }

  /**
   * Excludes the result of the engine's own request from matching. A report that was taken for the
   * request's possible answer is matched instead.
   */
  void exclude(ProviderRefund result, @Nullable Instant requestedAt) {
    giveBack(result);
    payment
        .possibleAnswer(requestedAt)
        .ifPresent(
            report -> {
              report.attempts().resolve();
              report.match().setAmount(useUp(report.amount(), refund -> true));
            });
  }

  /** Takes up to this amount from the unidentified refunds, and returns how much that was. */
  private long useUp(long amount, Predicate<ProviderRefund> mayUseUp) {
    long rest = amount;
    for (ProviderRefund refund : unidentified().filter(mayUseUp).toList()) {
      if (rest > 0) {
        refund.end(State.REPLACED, ledger.now());
        addLumpSum(refund, refund.amount() - rest);
        rest = Math.max(0, rest - refund.amount());
      }
    }
    return amount - rest;
  }

  /** Gives back what a report has used up. Refunds that were reported since then get it first. */
  void giveBack(ProviderRefund report) {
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

package io.orderingengine.internal.order.ledger;

import static java.util.function.Predicate.not;

import io.orderingengine.internal.order.ledger.ProviderRefund.State;
import io.orderingengine.order.RepaymentReason;
import java.time.Instant;
import java.util.List;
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
 * <p>Otherwise a report may be an old refund or a new one. It counts as new, until reported refunds
 * add up to exactly one unidentified refund, or to all of them. Those reports then <em>consume</em>
 * the unidentified refunds: they replace them. A report that the payment has no money left for
 * cannot be new, and consumes at once. A refund that the engine requested consumes nothing. The
 * consumed amount is stored, so that it can be restored if the engine turns out to have requested
 * the refund.
 *
 * <p>A refund that is reported without an idempotency key may belong to a request with an unknown
 * outcome. If it may also be an old refund, it is <em>ambiguous</em>: it consumes, so that the
 * request stays pending until a retry, a listing or an operator shows which it is.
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
    if (unidentified().findAny().isEmpty() && ambiguous().findAny().isEmpty()) {
      reused =
          withAmount(amount)
              .filter(refund -> refund.isPending() && !refund.hasUnknownOutcome())
              .findFirst();
    } else if (requestedAt == null) {
      reused = unidentified().filter(refund -> refund.amount() == amount).findFirst();
      matched = reused.isPresent() ? amount : match(amount, null);
    } else if (amount <= ProviderPayment.sum(unidentified())) {
      long completing = match(amount, null);
      matched = completing > 0 ? completing : consume(amount, unidentified());
    }
    RepaymentReason reason =
        matched == 0 ? RepaymentReason.RETURNED_ELSEWHERE : RepaymentReason.REFUND;
    ProviderRefund refund = reused.orElseGet(() -> ledger.addRefund(payment.id(), amount, reason));
    refund.markSent(providerId, ledger.now());
    refund.match().setAmount(matched);
    refund.attempts().markCandidateFor(requestedAt);
    if (requestedAt != null && matched > 0) {
      withAmount(amount)
          .filter(request -> request.isPending() && request.hasUnknownOutcome())
          .filter(request -> request.attempts().isExhausted())
          .forEach(request -> request.attempts().giveUp(UnknownOutcome.describe(request, payment)));
    }
    return refund;
  }

  /**
   * Consumes the unidentified refunds that a report completes, together with the other parts, and
   * returns the report's own share.
   *
   * @param report the report's entry, which has consumed nothing, or null if it has none yet
   */
  private long match(long amount, @Nullable ProviderRefund report) {
    List<ProviderRefund> all = unidentified().toList();
    List<ProviderRefund> others =
        Stream.concat(possibleParts(), ambiguous()).filter(other -> other != report).toList();
    List<ProviderRefund> unmatched =
        others.stream().filter(other -> other.match().amount() == 0).toList();
    for (ProviderRefund one : all) {
      var parts = SubsetSum.find(unmatched, one.amount() - amount);
      if (parts.isPresent()) {
        return share(consume(one.amount(), Stream.of(one)), amount, parts.get());
      }
    }
    long left = ProviderPayment.sum(all.stream());
    long original =
        Math.addExact(left, others.stream().mapToLong(other -> other.match().amount()).sum());
    var parts = SubsetSum.find(others, original - amount);
    if (parts.isEmpty()) {
      return report == null && amount > unrefunded() ? consume(amount, all.stream()) : 0;
    }
    long freed = consume(left, all.stream());
    for (ProviderRefund other : ambiguous().filter(not(parts.get()::contains)).toList()) {
      freed += other.match().amount();
      other.match().setAmount(0);
    }
    return share(freed, amount, parts.get());
  }

  private Stream<ProviderRefund> ambiguous() {
    return payment
        .refunds()
        .filter(refund -> refund.isReported() && refund.match().amount() > 0)
        .filter(refund -> refund.attempts().origin() == RefundRetryState.Origin.UNCONFIRMED);
  }

  /**
   * Returns the reports that could be counted the other way: as new although they have consumed
   * unidentified refunds, or as a part of those although they count as new.
   */
  Stream<ProviderRefund> doubtful() {
    long unidentified = ProviderPayment.sum(unidentified());
    return possibleParts()
        .filter(
            report ->
                report.match().amount() > 0
                    ? report.match().amount() <= unrefunded()
                    : report.amount() <= unidentified);
  }

  /** Returns the unrequested refunds that were reported after the first unidentified one. */
  private Stream<ProviderRefund> possibleParts() {
    return payment
        .refunds()
        .dropWhile(refund -> !wasUnidentified(refund))
        .filter(ProviderRefund::isReported)
        .filter(refund -> refund.attempts().origin() == RefundRetryState.Origin.UNREQUESTED)
        .filter(refund -> refund.match().amount() > 0 || !refund.match().isUntyped());
  }

  private static boolean wasUnidentified(ProviderRefund refund) {
    return isUnidentified(refund)
        || refund.match().amount() > 0
        || (refund.is(State.REPLACED) && refund.reason() != RepaymentReason.RETURNED_ELSEWHERE);
  }

  private static boolean isUnidentified(ProviderRefund refund) {
    return refund.is(State.SENT) && !refund.isReported();
  }

  /** Returns what the provider can still refund, if it has made the unidentified refunds. */
  private long unrefunded() {
    return payment.received()
        - ProviderPayment.sum(
            payment.refunds().filter(refund -> refund.is(State.SENT) && !refund.isManual()));
  }

  /** Divides what was consumed among a report and the other parts, and returns the report's. */
  private long share(long consumed, long amount, List<ProviderRefund> parts) {
    long own = Math.min(amount, consumed);
    long rest = consumed - own;
    for (ProviderRefund part : parts) {
      long used = Math.min(rest, part.amount() - part.match().amount());
      part.match().setAmount(part.match().amount() + used);
      rest -= used;
    }
    if (!parts.isEmpty()) {
      // The parts have lowered a pending refund. Settlement raises it, instead of adding another.
      payment
          .refunds()
          .filter(refund -> refund.isPending() && refund.attempts().isUntouched())
          .reduce((older, newer) -> newer)
          .ifPresent(ledger::withdraw);
    }
    return own;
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
              if (unidentified().findAny().isPresent()) {
                release(report);
                rematch(Stream.of(report));
              }
            });
  }

  /** Marks up to {@code amount} of these refunds as replaced, and returns the replaced amount. */
  private long consume(long amount, Stream<ProviderRefund> old) {
    long rest = amount;
    for (ProviderRefund refund : old.toList()) {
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
   * unidentified again, unless the other reports add up to it.
   */
  void restore(ProviderRefund report) {
    if (report.match().amount() > 0) {
      release(report);
      rematch(possibleParts());
    }
  }

  private void release(ProviderRefund report) {
    addLumpSum(report, report.match().amount());
    report.match().setAmount(0);
  }

  private void rematch(Stream<ProviderRefund> reports) {
    for (ProviderRefund report : reports.toList()) {
      if (report.match().amount() == 0) {
        report.match().setAmount(match(report.amount(), report));
      }
    }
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
    return payment.refunds().filter(UnidentifiedRefundMatcher::isUnidentified);
  }

  private Stream<ProviderRefund> withAmount(long amount) {
    return payment.refunds().filter(refund -> refund.amount() == amount);
  }
}

package io.orderingengine.internal.command.ledger;

import io.orderingengine.order.OrderId;
import io.orderingengine.payment.RefundInProgress;
import io.orderingengine.payment.RefundNotPending;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The rules for sending an order's pending refunds. A sender takes the order's lease, records the
 * events that the provider lists, begins an attempt, and records its result. An attempt's outcome
 * stays unknown until its refund is recorded under its key, a later listing succeeds, or an
 * operator decides. Until then no other refund of the order is sent.
 */
public record RefundAttempts(OrderId orderId, PaymentLedger ledger) {
  /** The right to send an order's refunds until a time. It is stored with one refund. */
  public record Lease(long refundId, Instant until, List<String> paymentIds) {}

  /** A request that may be sent under a lease. */
  public record Attempt(Lease lease, RefundRequest request) {}

  /** Returns whether a refund may be tried, unless another refund of its order is leased. */
  public static boolean isReady(ProviderRefund refund, Instant now) {
    return refund.isPending()
        && !refund.attempts().areExhausted()
        && !refund.isLeased(now)
        && !refund.attempts().isBackingOff(now);
  }

  static boolean isRunning(ProviderRefund refund, Instant now) {
    return refund.isLeased(now) && refund.attempts().retryAt() == null;
  }

  /** Takes the lease, if a refund is ready and no other sender has it. */
  public Optional<Lease> lease(Duration time) {
    return next().map(refund -> lease(refund, time));
  }

  private Optional<ProviderRefund> next() {
    return isLeased()
        ? Optional.empty()
        : ledger
            .refunds()
            .filter(refund -> isReady(refund, ledger.now()))
            .min(Comparator.comparing(refund -> !refund.hasUnknownOutcome()));
  }

  private boolean isLeased() {
    return ledger.refunds().anyMatch(refund -> refund.isLeased(ledger.now()));
  }

  private Lease lease(ProviderRefund refund, Duration time) {
    Instant until = ledger.now().plus(time).truncatedTo(ChronoUnit.MICROS);
    refund.attempts().lease(until);
    List<String> paymentIds = ledger.payments().stream().map(ProviderPayment::id).toList();
    return new Lease(refund.id(), until, paymentIds);
  }

  /** Returns the attempts that a lease is stored with, unless another lease has followed it. */
  private Optional<Attempts> heldUnder(Lease lease) {
    return Optional.of(ledger.refund(lease.refundId()).attempts())
        .filter(attempts -> lease.until().equals(attempts.leasedUntil()));
  }

  /**
   * Begins the next attempt, or ends the lease if there is none.
   *
   * @param isListed whether all of the provider's events were recorded under this lease
   */
  public Optional<Attempt> begin(
      Lease lease, boolean isListed, Duration keyLifetime, Duration time) {
    Attempts leased = heldUnder(lease).orElse(null);
    if (leased == null || !leased.isLeased(ledger.now())) {
      return Optional.empty();
    }
    leased.endLease();
    ProviderRefund next = next().orElse(null);
    if (isListed && !isLeased()) {
      ledger.refunds().forEach(refund -> refund.attempts().resolve());
    }
    if (next == null || isHeldBack(next, keyLifetime.minus(time))) {
      return Optional.empty();
    }
    next.attempts().begin(ledger.now());
    var request =
        new RefundRequest(
            orderId, next.paymentId(), Money.of(next.amount()), next.reason(), next.key());
    return Optional.of(new Attempt(lease(next, time), request));
  }

  /** Returns true, and stores why, if an unknown outcome could make this refund one too many. */
  private boolean isHeldBack(ProviderRefund next, Duration keyLifetime) {
    ProviderRefund unknown =
        ledger.refunds().filter(ProviderRefund::hasUnknownOutcome).findFirst().orElse(null);
    if (unknown == null) {
      return false;
    }
    if (!isRepeatable(unknown, keyLifetime)) {
      next.attempts()
          .giveUp(
              "the outcome of the request with the key %s is unknown: look it up at the provider"
                  .formatted(unknown.key()));
      return true;
    }
    next.attempts().waitFor(unknown.attempts());
    return unknown != next;
  }

  private boolean isRepeatable(ProviderRefund refund, Duration keyLifetime) {
    Duration age = Duration.between(refund.attempts().unresolvedSince(), ledger.now());
    return refund.isPending()
        && !refund.attempts().areExhausted()
        && age.compareTo(keyLifetime) < 0;
  }

  /** Records a failed request. Its lease stays, because the provider may still be working on it. */
  public void requestFailed(Lease lease, String error) {
    heldUnder(lease).ifPresent(attempts -> attempts.backOff(error, ledger.now()));
  }

  /** Records that the provider's events could not be listed, so that no request was sent. */
  public void listingFailed(Lease lease, String error) {
    heldUnder(lease)
        .ifPresent(
            attempts -> {
              attempts.countUnsent();
              attempts.endLease();
              attempts.backOff(error, ledger.now());
            });
  }

  /**
   * Ends the backoff of all pending refunds. Unknown outcomes count as checked only if this refund
   * needs an operator: otherwise an attempt may have been made after the operator looked.
   */
  public @Nullable Rejection retry(long refundId) {
    ProviderRefund chosen = ledger.refund(refundId);
    Rejection rejection = checkOperatorAction(chosen);
    if (rejection != null) {
      return rejection;
    }
    boolean isChecked = chosen.attempts().areExhausted() && !isLeased();
    for (ProviderRefund refund : ledger.refunds().toList()) {
      if (refund.isPending() || refund.hasUnknownOutcome()) {
        refund.attempts().restart();
        if (isChecked) {
          refund.attempts().resolve();
        }
      }
    }
    return null;
  }

  /**
   * Records that an operator has paid a refund. It counts as an attempt, so that it is never
   * matched with a refund that the provider reports.
   */
  public @Nullable Rejection payManually(long refundId) {
    String id = "manual-" + refundId;
    ProviderRefund refund = ledger.refund(refundId);
    if (id.equals(refund.providerId())) {
      return null;
    }
    Rejection rejection = checkOperatorAction(refund);
    if (rejection == null) {
      refund.markSent(id, ledger.now());
      refund.attempts().countAtLeast(1);
    }
    return rejection;
  }

  private @Nullable Rejection checkOperatorAction(ProviderRefund chosen) {
    if (!chosen.isPending()) {
      return new RefundNotPending(chosen.id());
    }
    return ledger
        .refunds()
        .filter(refund -> isRunning(refund, ledger.now()))
        .map(refund -> Objects.requireNonNull(refund.attempts().leasedUntil()))
        .map(until -> new RefundInProgress(orderId, until))
        .findFirst()
        .orElse(null);
  }
}

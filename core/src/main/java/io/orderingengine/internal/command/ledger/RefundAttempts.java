package io.orderingengine.internal.command.ledger;

import io.orderingengine.internal.command.Rejected;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundInProgress;
import io.orderingengine.payment.RefundNotPending;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The attempts to send an order's open refunds. A sender takes the order's lease, records the
 * events that the provider lists, begins an attempt, and records its result. An attempt's outcome
 * stays unknown until its refund is recorded under its key, a later listing succeeds, or an
 * operator decides. Until then no other refund of the order is sent.
 */
public record RefundAttempts(PaymentLedger ledger) {
  private static final int MAX_ATTEMPTS = 10;
  private static final int MAX_ERROR = 255;

  /** The right to send an order's refunds until a time. It is stored with one entry. */
  public record Lease(long entryId, Instant until, List<String> paymentIds) {}

  /** A request that may be sent under a lease. */
  public record Attempt(Lease lease, RefundRequest request) {}

  /** Returns whether an entry may be tried, unless another entry of its order is leased. */
  public static boolean isReady(LedgerEntry entry, Instant now) {
    return entry.isOpen()
        && entry.attempts < MAX_ATTEMPTS
        && !entry.isLeased(now)
        && (entry.retryAt == null || !now.isBefore(entry.retryAt));
  }

  private static boolean isRunning(LedgerEntry entry, Instant now) {
    return entry.isLeased(now) && entry.retryAt == null;
  }

  public static PendingRefund pending(LedgerEntry entry, Instant now) {
    PendingRefund.Status waiting =
        entry.attempts < MAX_ATTEMPTS
            ? PendingRefund.Status.WAITING
            : PendingRefund.Status.NEEDS_OPERATOR;
    RepaymentRow row = entry.row;
    return new PendingRefund(
        row.id(),
        OrderId.of(row.orderId()),
        row.reference(),
        Money.of(row.amount()),
        entry.reason(),
        row.createdAt(),
        isRunning(entry, now) ? PendingRefund.Status.SENDING : waiting,
        entry.lastError);
  }

  /** Takes the lease, if a refund is ready and no other sender has it. */
  public Optional<Lease> lease(Duration time) {
    return next().map(entry -> lease(entry, time));
  }

  private Optional<LedgerEntry> next() {
    return ledger.entries().anyMatch(entry -> entry.isLeased(ledger.now()))
        ? Optional.empty()
        : ledger
            .entries()
            .filter(entry -> isReady(entry, ledger.now()))
            .min(Comparator.comparing(entry -> !entry.hasUnknownOutcome()));
  }

  private Lease lease(LedgerEntry entry, Duration time) {
    Instant until = ledger.now().plus(time).truncatedTo(ChronoUnit.MICROS);
    entry.leasedUntil = until;
    entry.retryAt = null;
    return new Lease(entry.id(), until, List.copyOf(ledger.paymentIds()));
  }

  /**
   * Begins the next attempt, or ends the lease if there is none.
   *
   * @param isListed whether all of the provider's events were recorded under this lease
   */
  public Optional<Attempt> begin(
      Lease lease, boolean isListed, Duration keyLifetime, Duration time) {
    LedgerEntry leased = ledger.entry(lease.entryId());
    if (!lease.until().equals(leased.leasedUntil) || !ledger.now().isBefore(lease.until())) {
      return Optional.empty();
    }
    leased.leasedUntil = null;
    LedgerEntry next = next().orElse(null);
    if (isListed && ledger.entries().noneMatch(entry -> entry.isLeased(ledger.now()))) {
      ledger.entries().forEach(entry -> entry.attemptedAt = null);
    }
    if (next == null || !maySend(next, keyLifetime.minus(time))) {
      return Optional.empty();
    }
    next.attempts++;
    next.attemptedAt = Objects.requireNonNullElse(next.attemptedAt, ledger.now());
    RepaymentRow row = next.row;
    var request =
        new RefundRequest(
            OrderId.of(row.orderId()),
            row.reference(),
            Money.of(row.amount()),
            next.reason(),
            next.key());
    return Optional.of(new Attempt(lease(next, time), request));
  }

  /** Returns false, and stores why, if an unknown outcome could make this refund one too many. */
  private boolean maySend(LedgerEntry next, Duration keyLifetime) {
    LedgerEntry unknown =
        ledger.entries().filter(LedgerEntry::hasUnknownOutcome).findFirst().orElse(null);
    if (unknown == null) {
      return true;
    }
    boolean isKeyKept =
        Duration.between(unknown.attemptedAt, ledger.now()).compareTo(keyLifetime) < 0;
    if (unknown.isOpen() && unknown.attempts < MAX_ATTEMPTS && isKeyKept) {
      next.retryAt = unknown == next ? null : unknown.retryAt;
      return unknown == next;
    }
    next.attempts = MAX_ATTEMPTS;
    next.lastError =
        "the outcome of the request with the key %s is unknown: look it up at the provider"
            .formatted(unknown.key());
    return false;
  }

  /**
   * Records a failure. The lease of a request that was sent stays, because the provider may still
   * be working on it. A provider that cannot be asked never makes a refund need an operator.
   */
  public void failed(Lease lease, boolean wasSent, String error) {
    LedgerEntry entry = ledger.entry(lease.entryId());
    if (lease.until().equals(entry.leasedUntil)) {
      if (!wasSent) {
        entry.attempts = Math.min(entry.attempts + 1, MAX_ATTEMPTS - 1);
        entry.leasedUntil = null;
      }
      backOff(entry, error, ledger.now());
    }
  }

  static void backOff(LedgerEntry entry, String error, Instant now) {
    Instant next = now.plus(Duration.ofMinutes(1L << (Math.min(entry.attempts, MAX_ATTEMPTS) - 1)));
    entry.retryAt =
        entry.leasedUntil != null && entry.leasedUntil.isAfter(next) ? entry.leasedUntil : next;
    entry.lastError =
        error
            .substring(0, Math.min(error.length(), MAX_ERROR))
            .replaceAll("[\\p{Cntrl}\\p{Cs}]", " ");
  }

  /**
   * Ends the backoff of all open refunds. Unknown outcomes count as checked only if this refund
   * needs an operator: otherwise an attempt may have been made after the operator looked.
   */
  public void retry(long refundId) {
    boolean isChecked =
        requirePending(refundId).attempts >= MAX_ATTEMPTS
            && ledger.entries().noneMatch(entry -> entry.isLeased(ledger.now()));
    for (LedgerEntry entry :
        ledger.entries().filter(each -> each.isOpen() || each.hasUnknownOutcome()).toList()) {
      entry.attempts = 0;
      entry.attemptedAt = isChecked ? null : entry.attemptedAt;
      entry.retryAt = entry.leasedUntil;
    }
  }

  /**
   * Records that an operator has paid a refund. It is not a provider's refund, so no report uses it
   * up.
   */
  public void payManually(long refundId) {
    String id = "manual-" + refundId;
    if (!id.equals(ledger.entry(refundId).eventId)) {
      LedgerEntry entry = requirePending(refundId);
      entry.payOut(id, ledger.now());
      entry.kind = LedgerEntry.Kind.REFUND;
      entry.attempts = Math.max(1, entry.attempts);
    }
  }

  private LedgerEntry requirePending(long refundId) {
    LedgerEntry refund = ledger.entry(refundId);
    if (!refund.isOpen()) {
      throw new Rejected(new RefundNotPending(refundId));
    }
    for (LedgerEntry entry : ledger.entries().toList()) {
      if (entry.leasedUntil != null && isRunning(entry, ledger.now())) {
        throw new Rejected(
            new RefundInProgress(OrderId.of(entry.row.orderId()), entry.leasedUntil));
      }
    }
    return refund;
  }
}

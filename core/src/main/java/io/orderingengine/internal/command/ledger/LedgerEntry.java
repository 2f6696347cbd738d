package io.orderingengine.internal.command.ledger;

import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.RepaymentRow;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A {@link RepaymentRow} while a decision changes it. An entry is open while its refund is owed. It
 * counts against its payment unless it has failed. Processes of version 5 of the tables know only
 * these two facts, so every event is stored in a way that keeps their sums right.
 */
public final class LedgerEntry {
  /** The kinds of entries. Their names are stored. */
  public enum Kind {
    /** An open or withdrawn refund, or money that went back through the deprecated calls. */
    UNKNOWN,
    REFUND,
    /** A reversal. If it has failed, the deprecated calls have reinstated all of it. */
    REVERSAL,
    /** A reversal that no longer counts, because a {@link #NET_REVERSAL} stands for it. */
    OFFSET_REVERSAL,
    /** A reinstatement. It never counts. */
    REINSTATEMENT,
    /** What remains of a payment's reversals after its reinstatements. */
    NET_REVERSAL,
    /** An entry without a provider's id, which other entries have replaced. It never counts. */
    REPLACED
  }

  final RepaymentRow row;
  final String paymentId;
  final boolean isNew;
  @Nullable Instant doneAt;
  @Nullable Instant failedAt;
  @Nullable String eventId;
  Kind kind;
  long matched;
  long attempts;

  /** When an unresolved attempt began: this entry's own, or the one whose result it may be. */
  @Nullable Instant attemptedAt;

  @Nullable Instant leasedUntil;
  @Nullable Instant retryAt;
  @Nullable String lastError;

  public LedgerEntry(RepaymentRow row) {
    this(row, row.reference(), false);
  }

  LedgerEntry(RepaymentRow row, String paymentId, boolean isNew) {
    this.paymentId = paymentId;
    this.row = row;
    this.isNew = isNew;
    doneAt = row.doneAt();
    failedAt = row.failedAt();
    eventId = row.movement();
    kind = row.kind() == null ? Kind.UNKNOWN : Kind.valueOf(row.kind());
    matched = Objects.requireNonNullElse(row.matchedAmount(), 0L);
    attempts = Objects.requireNonNullElse(row.attempts(), 0L);
    attemptedAt = row.attemptedAt();
    leasedUntil = row.claimedUntil();
    retryAt = row.retryAt();
    lastError = row.lastError();
  }

  /** Returns the row to store. */
  public RepaymentRow toRow(Instant modifiedAt) {
    return new RepaymentRow(
        row.id(),
        row.orderId(),
        row.reason(),
        row.cause(),
        row.reference(),
        row.amount(),
        doneAt,
        row.createdAt(),
        modifiedAt,
        row.idempotencyKey(),
        eventId,
        failedAt,
        leasedUntil,
        kind == Kind.UNKNOWN ? null : kind.name(),
        matched == 0 ? null : matched,
        attempts == 0 ? null : attempts,
        attemptedAt,
        retryAt,
        lastError);
  }

  boolean hasChanged() {
    return isNew || !toRow(row.modifiedAt()).equals(row);
  }

  public long id() {
    return row.id();
  }

  public long amount() {
    return row.amount();
  }

  public Kind kind() {
    return kind;
  }

  RepaymentReason reason() {
    return RepaymentReason.valueOf(row.reason());
  }

  /** Returns the idempotency key. Rows from before version 5 have none stored. */
  public String key() {
    return Objects.requireNonNullElse(row.idempotencyKey(), "repayment-" + row.id());
  }

  /**
   * Returns whether the entry may be the sum of several refunds, as upgrades and imports write it.
   */
  public boolean isLumpSum() {
    return row.idempotencyKey() == null;
  }

  public boolean isOpen() {
    return doneAt == null;
  }

  public boolean hasFailed() {
    return failedAt != null;
  }

  public boolean isWithdrawn() {
    return hasFailed() && eventId == null && kind == Kind.UNKNOWN;
  }

  /** Returns whether it is, or may be, a refund with a provider's id. */
  public boolean isReported() {
    return eventId != null && (kind == Kind.UNKNOWN || kind == Kind.REFUND);
  }

  public String paymentId() {
    return paymentId;
  }

  boolean isPaidOut() {
    return !isOpen() && !hasFailed();
  }

  /** Returns whether the money went back without a provider's id. */
  public boolean isUnidentified() {
    return isPaidOut() && eventId == null && kind == Kind.UNKNOWN;
  }

  /** Returns whether the provider may have made this refund without the ledger knowing. */
  boolean hasUnknownOutcome() {
    return attemptedAt != null && eventId == null && !isPaidOut();
  }

  public boolean isLeased(Instant now) {
    return leasedUntil != null && now.isBefore(leasedUntil) && eventId == null && !isPaidOut();
  }

  /**
   * Keeps other senders away. Its holder reports no failure, so a claim does not count as a running
   * attempt, and blocks no operator.
   */
  public void claimUntil(Instant end) {
    leasedUntil = end;
    retryAt = end;
  }

  /**
   * A provider call that the application makes itself.
   *
   * @param claimedUntil the end of the claim that applies again if the call fails, or null
   */
  public record Sending(Instant until, @Nullable Instant claimedUntil) {}

  /** Marks an open entry as a running attempt, which blocks operators. */
  public Optional<Sending> beginSending(Instant now, Duration time) {
    if (!isOpen()) {
      return Optional.empty();
    }
    Instant claim = isLeased(now) ? leasedUntil : null;
    Instant end = now.plus(time).truncatedTo(ChronoUnit.MICROS);
    leasedUntil = claim != null && claim.isAfter(end) ? claim : end;
    retryAt = null;
    return Optional.of(new Sending(leasedUntil, claim));
  }

  /** Ends a failed call, unless another has begun since, and returns whether it did. */
  public boolean endSending(Sending sending) {
    boolean isCurrent = sending.until().equals(leasedUntil);
    if (isCurrent) {
      leasedUntil = sending.claimedUntil();
      retryAt = leasedUntil;
    }
    return isCurrent;
  }

  /** Records that the money went back, under the provider's id if there is one. */
  public void payOut(@Nullable String id, Instant now) {
    doneAt = isPaidOut() ? doneAt : now;
    failedAt = null;
    eventId = id;
    attemptedAt = null;
  }

  /** Stops counting the entry. */
  void fail(Instant now) {
    doneAt = isOpen() ? now : doneAt;
    failedAt = hasFailed() ? failedAt : now;
  }
}

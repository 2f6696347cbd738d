package io.orderingengine.internal.command.ledger;

import io.orderingengine.spi.RepaymentRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A mutable builder for {@link RepaymentRow}. */
final class RepaymentRowBuilder {
  private final LedgerEntryId id;
  private final long orderId;
  private final String reason;
  private String cause;
  final String reference;
  final long amount;
  @Nullable Instant doneAt;
  @Nullable String movement;
  @Nullable Instant failedAt;
  @Nullable Instant claimedUntil;
  @Nullable String kind;
  @Nullable Long matchedAmount;
  @Nullable Long attempts;
  @Nullable Instant attemptedAt;
  @Nullable Instant retryAt;
  @Nullable String lastError;

  RepaymentRowBuilder(
      LedgerEntryId id, long orderId, String reason, String reference, long amount) {
    this.id = id;
    this.orderId = orderId;
    this.reason = reason;
    this.reference = reference;
    this.amount = amount;
    cause = Long.toString(id.value());
  }

  RepaymentRowBuilder(RepaymentRow row) {
    this(idOf(row), row.orderId(), row.reason(), row.reference(), row.amount());
    cause = row.cause();
    doneAt = row.doneAt();
    movement = row.movement();
    failedAt = row.failedAt();
    claimedUntil = row.claimedUntil();
    kind = row.kind();
    matchedAmount = row.matchedAmount();
    attempts = row.attempts();
    attemptedAt = row.attemptedAt();
    retryAt = row.retryAt();
    lastError = row.lastError();
  }

  static LedgerEntryId idOf(RepaymentRow row) {
    return new LedgerEntryId(row.id(), row.idempotencyKey(), row.createdAt());
  }

  Instant createdAt() {
    return id.createdAt();
  }

  RepaymentRow build(Instant modifiedAt) {
    return new RepaymentRow(
        id.value(),
        orderId,
        reason,
        cause,
        reference,
        amount,
        doneAt,
        id.createdAt(),
        modifiedAt,
        id.key(),
        movement,
        failedAt,
        claimedUntil,
        kind,
        matchedAmount,
        attempts,
        attemptedAt,
        retryAt,
        lastError);
  }
}

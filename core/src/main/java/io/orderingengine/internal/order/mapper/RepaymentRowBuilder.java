package io.orderingengine.internal.order.mapper;

import io.orderingengine.spi.RepaymentRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A copy of a ledger row whose changeable columns can be assigned. Not thread-safe. */
final class RepaymentRowBuilder {
  private final RepaymentRow row;
  @Nullable Instant doneAt;
  Instant modifiedAt;
  @Nullable String movement;
  @Nullable Instant failedAt;
  @Nullable Instant claimedUntil;
  @Nullable String kind;
  @Nullable Long matchedAmount;
  @Nullable Long attempts;
  @Nullable Instant attemptedAt;
  @Nullable Instant retryAt;
  @Nullable String lastError;

  RepaymentRowBuilder(RepaymentRow row) {
    this.row = row;
    doneAt = row.doneAt();
    modifiedAt = row.modifiedAt();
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

  RepaymentRow build() {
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

package io.orderingengine.internal.command.ledger;

import java.time.Instant;

/**
 * The matching state of one refund, used by {@link UnidentifiedRefundMatcher} and {@link
 * UntypedEventMatcher}.
 */
public final class RefundMatch {
  private final Instant changedAt;
  private long amount;
  private boolean isUntyped;

  RefundMatch(long amount, boolean isUntyped, Instant changedAt) {
    this.amount = amount;
    this.isUntyped = isUntyped;
    this.changedAt = changedAt;
  }

  /** Returns how much of the refund was already recorded as refunds without a provider id. */
  public long amount() {
    return amount;
  }

  /** Returns when the refund was last modified before the current command. */
  Instant changedAt() {
    return changedAt;
  }

  /**
   * Returns whether the refund was reported through the deprecated API, and may therefore be a
   * chargeback.
   */
  public boolean isUntyped() {
    return isUntyped;
  }

  void setAmount(long matched) {
    amount = matched;
  }

  void setUntyped(boolean untyped) {
    isUntyped = untyped;
  }
}

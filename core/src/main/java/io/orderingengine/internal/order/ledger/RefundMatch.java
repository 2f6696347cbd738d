package io.orderingengine.internal.order.ledger;

import java.time.Instant;

/**
 * Records how one refund was matched against earlier ledger entries. Used by {@link
 * UnidentifiedRefundMatcher} and {@link UntypedEventMatcher}.
 */
public final class RefundMatch {
  private final Instant changedAt;
  private long amount;
  private boolean isUntyped;

  public RefundMatch(long amount, boolean isUntyped, Instant changedAt) {
    this.amount = amount;
    this.isUntyped = isUntyped;
    this.changedAt = changedAt;
  }

  /**
   * Returns the part of this refund's amount that the ledger had already recorded as refunds
   * without a provider id.
   */
  public long amount() {
    return amount;
  }

  /** Returns when the refund was last modified before the current command. */
  public Instant changedAt() {
    return changedAt;
  }

  /** Returns whether the refund is stored without a type, and may therefore be a chargeback. */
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

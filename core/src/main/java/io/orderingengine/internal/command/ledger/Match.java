package io.orderingengine.internal.command.ledger;

import java.time.Instant;

/** What {@link UnidentifiedRefunds} and {@link UntypedMovements} store about one refund. */
public final class Match {
  private final Instant changedAt;
  private long amount;
  private boolean isUntyped;

  Match(long amount, boolean isUntyped, Instant changedAt) {
    this.amount = amount;
    this.isUntyped = isUntyped;
    this.changedAt = changedAt;
  }

  /** Returns the part of the refund that had already been recorded without an id. */
  public long amount() {
    return amount;
  }

  /** Returns when an earlier command last changed the refund. */
  Instant changedAt() {
    return changedAt;
  }

  /** Returns whether a deprecated call reported the money, which may then be a reversal. */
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

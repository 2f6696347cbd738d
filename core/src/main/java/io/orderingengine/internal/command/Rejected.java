package io.orderingengine.internal.command;

import io.orderingengine.value.Rejection;

/** Ends a decision with a rejection. It never leaves the command that throws it. */
public final class Rejected extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Rejection reason;

  public Rejected(Rejection reason) {
    super(null, null, false, false);
    this.reason = reason;
  }

  public Rejection reason() {
    return reason;
  }
}

package io.orderingengine.value;

import io.orderingengine.support.Require;

/**
 * Thrown by {@link Outcome#orElseThrow()} if the command was rejected. The stack trace points to
 * the {@code orElseThrow} call, because a rejection itself captures no stack trace.
 */
public final class RejectedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Rejection reason;

  /**
   * Creates an exception for a rejection that the application has detected, such as {@code
   * OrderNotFound} after an empty {@code find}.
   */
  public RejectedException(Rejection reason) {
    super(Require.present("reason", reason).code() + ": " + reason.message());
    this.reason = reason;
  }

  /** Returns the reason why the command was rejected. */
  public Rejection reason() {
    return reason;
  }
}

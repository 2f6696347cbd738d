package io.orderingengine.value;

/**
 * Thrown by {@link Outcome#orElseThrow()} if the command was rejected. The stack trace points to
 * the {@code orElseThrow} call, because a rejection itself captures no stack trace.
 */
public final class RejectedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Rejection reason;

  RejectedException(Rejection reason) {
    super(reason.code() + ": " + reason.message());
    this.reason = reason;
  }

  /** Returns the reason why the command was rejected. */
  public Rejection reason() {
    return reason;
  }
}

package io.orderingengine.value;

/**
 * Thrown by {@link Outcome#orElseThrow()} for a rejected command. Its stack trace points at that
 * call; a rejection that is not thrown captures no stack trace.
 */
public final class RejectedException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Rejection reason;

  RejectedException(Rejection reason) {
    super(reason.code() + ": " + reason.message());
    this.reason = reason;
  }

  /** Why the command was rejected. */
  public Rejection reason() {
    return reason;
  }
}

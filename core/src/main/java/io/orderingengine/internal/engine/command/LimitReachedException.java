package io.orderingengine.internal.engine.command;

/**
 * A command has reached a limit of its own rows, and must not be rejected, because its caller would
 * then drop a fact. A bulk job continues with its other items.
 */
public final class LimitReachedException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  public LimitReachedException(String message) {
    super(message);
  }
}

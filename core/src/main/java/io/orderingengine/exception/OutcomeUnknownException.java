package io.orderingengine.exception;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a command may or may not have taken effect. There are three causes:
 *
 * <ul>
 *   <li>The connection was lost during the commit, and the store could not determine in time
 *       whether the commit succeeded.
 *   <li>The result could not be read after the commit.
 *   <li>An earlier call has committed, but the database's synchronous standbys did not confirm that
 *       commit in time.
 * </ul>
 *
 * <p>Retry the call with the same idempotency key. If the call had no key, first check whether it
 * took effect: a repeated {@code topUp}, for example, would add the money twice.
 */
public final class OutcomeUnknownException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with the given message and cause. */
  public OutcomeUnknownException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}

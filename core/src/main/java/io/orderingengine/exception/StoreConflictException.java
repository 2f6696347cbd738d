package io.orderingengine.exception;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a transaction conflicted with other transactions. Nothing was written, unless the call
 * {@linkplain StoreException takes several commits}. The engine retries conflicts automatically, so
 * a caller sees this exception only after 100 attempts or the command timeout. The earlier failures
 * are attached as suppressed exceptions.
 */
public class StoreConflictException extends StoreException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with the given message. */
  public StoreConflictException(String message) {
    super(message);
  }

  /** Creates an exception with the given message and cause. */
  public StoreConflictException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}

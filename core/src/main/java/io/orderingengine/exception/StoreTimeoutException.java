package io.orderingengine.exception;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a call timed out, usually because another transaction has locked a row that the call
 * needs. Nothing was written, unless the call {@linkplain StoreException takes several commits}.
 */
public final class StoreTimeoutException extends StoreException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with the given message. */
  public StoreTimeoutException(String message) {
    super(message);
  }

  /** Creates an exception with the given message and cause. */
  public StoreTimeoutException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}

package io.orderingengine.exception;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the store is unavailable: the database is down, the connection was refused or closed,
 * the connection pool is exhausted, or too many calls are queued. Nothing was written, unless the
 * call {@linkplain StoreException takes several commits}. The engine has already retried the call
 * for some time, unless it was refused because of the queue.
 */
public sealed class StoreUnavailableException extends StoreException
    permits ShopOverloadedException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with the given message. */
  public StoreUnavailableException(String message) {
    super(message);
  }

  /** Creates an exception with the given message and cause. */
  public StoreUnavailableException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}

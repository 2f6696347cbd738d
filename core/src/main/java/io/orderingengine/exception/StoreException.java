package io.orderingengine.exception;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if the store failed and the command wrote nothing. The call is safe to retry, except after
 * a {@link HostTransactionLostException}, which requires the application to retry its whole
 * transaction. The subclasses identify failures that an application may want to handle separately.
 *
 * <p>A call that takes several commits keeps the finished ones, so repeat the call. This applies to
 * {@code users().erase}, {@code coupons().stop}, {@code coupons().changeEnd}, {@code
 * catalog().rename}, {@code catalog().changeBrand} and {@code catalog().setStockOnHand}, and to
 * calls that work through a backlog, such as maintenance and {@code events().retryAll}.
 */
public class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with the given message. */
  public StoreException(String message) {
    super(message);
  }

  /** Creates an exception with the given message and cause. */
  public StoreException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}

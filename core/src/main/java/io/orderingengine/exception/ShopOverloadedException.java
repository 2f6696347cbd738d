package io.orderingengine.exception;

/**
 * Thrown at once for a checkout, a coupon request or a registration while more of them arrive than
 * the shop can serve. This call has written nothing, but an earlier call with its idempotency key
 * may have succeeded. Retry after a second or more, with the same key.
 *
 * <p>This exception is also the cause of the other failures of an overload: a timeout in the queue,
 * and a full queue.
 */
public final class ShopOverloadedException extends StoreUnavailableException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with the given message. */
  public ShopOverloadedException(String message) {
    super(message);
  }
}

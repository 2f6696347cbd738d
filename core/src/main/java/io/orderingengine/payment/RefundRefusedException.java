package io.orderingengine.payment;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a {@link RefundHandler} if the provider has definitely refused a request and moved no
 * money, for example because the shop's account has insufficient funds. Never throw it for a
 * timeout, a server error, or a conflict with a request that is still running.
 *
 * <p>Providers replay a refusal under its idempotency key, so the engine retries with a new key, as
 * a new {@link PendingRefund}. The key stays the same if an earlier request with that key has an
 * unknown outcome. The attempt counts towards the limit of ten.
 */
public final class RefundRefusedException extends IllegalStateException {
  private static final long serialVersionUID = 1;

  /** Creates an exception whose message becomes the {@linkplain PendingRefund#lastError error}. */
  public RefundRefusedException(String message) {
    super(message);
  }

  /** Creates an exception with a cause, such as the exception of the provider's SDK. */
  public RefundRefusedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}

package io.orderingengine.spring;

import io.orderingengine.order.Repayment;
import io.orderingengine.order.Repayments;

/**
 * Sends refunds to a payment provider. If the application declares this handler as a bean, the
 * starter calls it every minute for each pending provider refund (repayment), and then marks the
 * refund as done.
 *
 * @deprecated Declare a {@link io.orderingengine.payment.RefundHandler} bean instead. An
 *     application cannot have both.
 */
@Deprecated
@FunctionalInterface
public interface RepaymentHandler {
  /**
   * Sends the refund, which counts as done when this method returns. This method can be called
   * again for the same refund, after a crash or from another process, so pass {@link
   * Repayment#key()} to the provider as the idempotency key.
   *
   * @throws Exception if the refund could not be sent; it stays pending
   */
  void handle(Repayment due) throws Exception;

  /**
   * Records the refunds that the provider has already made for a payment, by calling {@link
   * Repayments#returned}. The starter calls this method before each attempt, and calls {@link
   * #handle} only if the refund is still pending. This prevents a duplicate refund after an outage
   * that outlasts the provider's idempotency keys. Does nothing by default.
   *
   * @param reference the provider's reference for the payment
   * @throws Exception if the provider cannot be queried; the refund is then not sent
   */
  default void reconcile(String reference, Repayments repayments) throws Exception {}

  /**
   * Returns whether the provider deduplicates refunds by idempotency key, by default true. If
   * false, each attempt {@linkplain Repayments#claim claims} its refund for ten minutes, during
   * which no process sends the refund again.
   */
  default boolean isIdempotent() {
    return true;
  }
}

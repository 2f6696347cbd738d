package io.orderingengine.spring;

import io.orderingengine.order.Repayment;
import io.orderingengine.order.Repayments;

/**
 * Returns money through a payment provider. If the application declares one as a bean, the starter
 * calls it for each repayment that is due, every minute, and then reports the repayment done.
 *
 * @deprecated Declare a {@link io.orderingengine.payment.RefundHandler} bean instead. An
 *     application cannot have both.
 */
@Deprecated
@FunctionalInterface
public interface RepaymentHandler {
  /**
   * Returns the money, which counts as returned when this method returns. After a crash, and from
   * several processes, it can be called again for the same repayment. So pass {@link
   * Repayment#key()} to the provider as the idempotency key.
   *
   * @throws Exception if the money could not be returned; it stays due
   */
  void handle(Repayment due) throws Exception;

  /**
   * Reports the refunds that the provider has already made of a payment, with {@link
   * Repayments#returned}. It is called before each attempt, and {@link #handle} only if the money
   * is still due then. So nothing goes back twice after an outage in which the provider has
   * forgotten a key. Does nothing by default.
   *
   * @param reference the payment
   * @throws Exception if the provider cannot be asked; then no money is sent
   */
  default void reconcile(String reference, Repayments repayments) throws Exception {}

  /**
   * Whether the provider pays once if it gets the same key twice, as is assumed by default. If not,
   * each attempt {@linkplain Repayments#claim claims} its repayment for ten minutes, in which no
   * process sends it again.
   */
  default boolean isIdempotent() {
    return true;
  }
}

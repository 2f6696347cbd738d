package io.orderingengine.spring.console;

import org.jspecify.annotations.Nullable;

/**
 * The attempts of the starter's job for the deprecated {@code RepaymentHandler}. Public because the
 * starter implements it. Thread-safe.
 */
public interface RepaymentAttempts {
  /**
   * Returns why this process's last attempt at a repayment failed, or null. The errors of a {@code
   * RefundHandler} are stored with the pending refund instead.
   */
  @Nullable String failure(long repaymentId);

  /**
   * Retries a repayment now instead of waiting for the next attempt. Returns false if no job in
   * this process handles it.
   */
  boolean retry(long repaymentId);
}

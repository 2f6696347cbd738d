package io.orderingengine.spring.console;

import org.jspecify.annotations.Nullable;

/**
 * Gives the console access to the background job that runs the deprecated {@code RepaymentHandler}.
 * This interface is public only because the Spring Boot starter implements it. Thread-safe.
 */
public interface RepaymentAttempts {
  /**
   * Returns the error of this process's last attempt to send a refund, or null if there is no
   * error. Returns only errors from the deprecated {@code RepaymentHandler}. Errors from a {@code
   * RefundHandler} are stored with the pending refund instead.
   */
  @Nullable String failure(long repaymentId);

  /**
   * Retries a refund immediately, skipping its backoff. Returns false if the job is not running in
   * this process.
   */
  boolean retry(long repaymentId);
}

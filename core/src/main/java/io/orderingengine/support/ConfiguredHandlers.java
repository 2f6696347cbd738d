package io.orderingengine.support;

import org.jspecify.annotations.Nullable;

/**
 * The handlers that are set on an engine's maintenance. The Spring Boot starter reads them, so that
 * it does not replace the application's settings. Each {@code type} is {@code Delivery}, {@code
 * RefundHandler} or {@code PaymentCloser}. Thread-safe.
 */
public interface ConfiguredHandlers {
  /** Returns the value that was set on the engine's builder, or null. */
  <T> @Nullable T fromBuilder(Class<T> type);

  /** Returns the value that is set now, or null. */
  <T> @Nullable T current(Class<T> type);

  /**
   * Sets the handler of a provider's integration. It sends the refunds for which the application
   * has no handler, or whose payment the application's handler does not know.
   *
   * @param refundHandler a {@code RefundHandler}, on which this package cannot depend
   */
  void fallBackTo(Object refundHandler);

  /** Keeps the engine from starting further tasks by itself, because the caller will start them. */
  void cancelAutomaticStart();
}

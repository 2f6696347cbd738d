package io.orderingengine.payment;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Sends refunds to a payment provider. Pass it to {@code refundHandler} of the engine's builder.
 * The maintenance sends one refund at a time, so set timeouts on the calls to the provider.
 *
 * <p>If an attempt throws, the refund may still have been made. Implement {@link #events} so that
 * the engine can find out. If the provider cannot list events, the engine repeats the attempt only
 * under its own key and within the {@link #keyLifetime}, and then waits for an operator.
 */
@FunctionalInterface
public interface RefundHandler {
  /**
   * Makes a refund, with the request's key as the provider's idempotency key.
   *
   * @return the provider's id of the refund, as its webhooks report it
   * @throws Exception if the refund was refused or its outcome is unknown
   */
  String refund(RefundRequest request) throws Exception;

  /**
   * Lists all events of a payment, including pending refunds. The engine records them before each
   * attempt. By default it returns an empty optional, which means that the provider cannot list
   * them.
   *
   * @throws Exception if the provider cannot be asked now; then no money is sent
   */
  default Optional<List<PaymentEvent>> events(String paymentId) throws Exception {
    return Optional.empty();
  }

  /** Returns how long the provider keeps idempotency keys at least. By default it keeps none. */
  default Duration keyLifetime() {
    return Duration.ZERO;
  }

  /**
   * Returns how long an attempt blocks the next one for its order, unless it succeeds: by default
   * five minutes. It must exceed the time that the provider may work on a request, plus the
   * engine's command timeout and the difference between the clocks of your servers.
   */
  default Duration lease() {
    return Duration.ofMinutes(5);
  }
}

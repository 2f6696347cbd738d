package io.orderingengine.stripe;

import com.stripe.exception.IdempotencyException;
import com.stripe.exception.StripeException;
import com.stripe.model.StripeError;
import io.orderingengine.OrderingEngine;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.UnknownPaymentException;
import java.util.Objects;
import java.util.Set;

/**
 * Translates a Stripe error into one of the engine's exceptions if the error proves that a refund
 * failed. Errors are translated only while the engine itself is sending the refund. An application
 * that calls {@link StripePayments} directly gets the original {@link StripeException}.
 * Thread-safe.
 */
record RefundErrorTranslator(OrderingEngine engine) {
  /**
   * The error codes that do not prove a failure, because an earlier or concurrent request for the
   * same refund can cause them.
   */
  private static final Set<String> AMBIGUOUS_CODES =
      Set.of("charge_already_refunded", "idempotency_key_in_use", "lock_timeout", "rate_limit");

  void throwIfUnknownPayment(String paymentId, StripeException error) {
    if ("resource_missing".equals(error.getCode()) && isEngineSending(paymentId)) {
      var unknown = new UnknownPaymentException(paymentId);
      unknown.initCause(error);
      throw unknown;
    }
  }

  void throwIfRefused(String paymentId, StripeException error) {
    if (isRefusal(error) && isEngineSending(paymentId)) {
      throw new RefundRefusedException("Stripe refused the refund: " + error.getMessage(), error);
    }
  }

  /**
   * Returns whether the error proves that Stripe created no refund for the request's idempotency
   * key. Only statuses 400 and 402 prove this, because Stripe stores them as the key's result.
   * Another status, such as 401 or 429, may come from an SDK retry after the first attempt
   * succeeded. An error about the amount is no proof either, because an earlier refund can cause
   * it.
   */
  private static boolean isRefusal(StripeException error) {
    StripeError details = error.getStripeError();
    int status = Objects.requireNonNullElse(error.getStatusCode(), 0);
    return (status == 400 || status == 402)
        && details != null
        && !(error instanceof IdempotencyException)
        && !AMBIGUOUS_CODES.contains(Objects.requireNonNullElse(error.getCode(), ""))
        && !"amount".equals(details.getParam());
  }

  private boolean isEngineSending(String paymentId) {
    return engine.orders().findByPaymentReference(paymentId).stream()
        .flatMap(order -> engine.payments().pendingRefunds(order.id()).stream())
        .anyMatch(refund -> refund.status() == PendingRefund.Status.SENDING);
  }
}

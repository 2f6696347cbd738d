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
 * Translates Stripe's definite errors for the engine's refund sender. An application that calls
 * {@link StripePayments} itself gets the {@link StripeException} that the methods declare.
 * Thread-safe.
 */
record RefundErrors(OrderingEngine engine) {
  /** Codes that an earlier or concurrent request for the same refund can cause. */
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
   * Returns whether no refund exists under the request's key. Stripe saves a 400 or 402 as the
   * key's result. Other statuses, such as 401 or 429, can answer the SDK's own retry of a request
   * that succeeded. An amount can be too large because of an earlier refund.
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
    return engine.payments().tracksRefunds()
        && engine.orders().findByPaymentReference(paymentId).stream()
            .flatMap(order -> engine.payments().pendingRefunds(order.id()).stream())
            .anyMatch(refund -> refund.status() == PendingRefund.Status.SENDING);
  }
}

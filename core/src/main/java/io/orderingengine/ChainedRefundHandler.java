package io.orderingengine;

import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Calls a provider integration's handler for the payments that the application's handler does not
 * know. The application's handler comes first, because it may send that provider's refunds itself,
 * with other idempotency keys.
 */
record ChainedRefundHandler(RefundHandler own, RefundHandler fallback) implements RefundHandler {
  @Override
  public String refund(RefundRequest request) throws Exception {
    try {
      return own.refund(request);
    } catch (UnknownPaymentException ofAnotherProvider) {
      return fallback.refund(request);
    }
  }

  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) throws Exception {
    try {
      return own.events(paymentId);
    } catch (UnknownPaymentException ofAnotherProvider) {
      return fallback.events(paymentId);
    }
  }

  @Override
  public boolean sendsTransfers() {
    return own.sendsTransfers();
  }

  @Override
  public Duration keyLifetime() {
    return Collections.min(List.of(own.keyLifetime(), fallback.keyLifetime()));
  }

  @Override
  public Duration lease() {
    return Collections.max(List.of(own.lease(), fallback.lease()));
  }
}

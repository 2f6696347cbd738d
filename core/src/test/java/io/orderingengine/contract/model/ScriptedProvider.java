package io.orderingengine.contract.model;

import io.orderingengine.contract.model.Call.Response;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A fake payment provider that honours idempotency keys and returns a scripted response. Not
 * thread-safe.
 */
final class ScriptedProvider implements RefundHandler {
  static final Duration LEASE = Duration.ofMinutes(5);
  static final Duration KEY_LIFETIME = Duration.ofHours(1);

  /** All requests, including those that failed. */
  final List<RefundRequest> requests = new ArrayList<>();

  Response response = Response.ACCEPTS;

  /** Runs during each request, while the attempt is running. */
  Consumer<RefundRequest> duringRequest = request -> {};

  private final boolean listsEvents;
  private final Map<RefundRequest, PaymentEvent> refunds = new LinkedHashMap<>();

  /**
   * Simulates an outage. Has no stack trace, because the engine logs thousands of these exceptions.
   */
  private static final class Unavailable extends IOException {
    private static final long serialVersionUID = 1;

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }
  }

  ScriptedProvider(boolean listsEvents) {
    this.listsEvents = listsEvents;
  }

  @Override
  public String refund(RefundRequest request) throws IOException {
    requests.add(request);
    duringRequest.accept(request);
    requireKnown(request.paymentId());
    if (response == Response.REFUSES) {
      throw withoutStackTrace(new RefundRefusedException("insufficient funds"));
    }
    if (response == Response.ACCEPTS || response == Response.TIMES_OUT) {
      String id = "re" + (refunds(request.orderId()).size() + 1);
      var refund = PaymentEvent.refunded(request.paymentId(), id, request.amount());
      refunds.putIfAbsent(request, refund.withRefundKey(request.key()));
    }
    if (response != Response.ACCEPTS) {
      throw new Unavailable();
    }
    return refunds.get(request).id();
  }

  private void requireKnown(String paymentId) {
    if (response == Response.DOES_NOT_KNOW) {
      throw withoutStackTrace(new UnknownPaymentException(paymentId));
    }
  }

  static RuntimeException withoutStackTrace(RuntimeException failure) {
    failure.setStackTrace(new StackTraceElement[0]);
    return failure;
  }

  /** Returns the refunds that were made for an order, oldest first. */
  List<PaymentEvent> refunds(OrderId order) {
    return refunds.keySet().stream()
        .filter(request -> request.orderId().equals(order))
        .map(refunds::get)
        .toList();
  }

  @Override
  public Optional<List<PaymentEvent>> events(String paymentId) throws IOException {
    if (!listsEvents) {
      return Optional.empty();
    }
    requireKnown(paymentId);
    if (response == Response.IS_DOWN) {
      throw new Unavailable();
    }
    return Optional.of(
        refunds.values().stream().filter(refund -> refund.paymentId().equals(paymentId)).toList());
  }

  @Override
  public Duration keyLifetime() {
    return KEY_LIFETIME;
  }

  @Override
  public Duration lease() {
    return LEASE;
  }
}

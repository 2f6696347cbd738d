package io.orderingengine.contract;

import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An in-memory payment provider that records its refunds and can simulate outages and lost
 * responses. Thread-safe.
 */
final class FakeRefundProvider implements RefundHandler {
  private final List<PaymentEvent> log = new ArrayList<>();
  private final Map<String, String> keys = new HashMap<>();
  private final List<RefundRequest> requests = new ArrayList<>();

  volatile boolean supportsListing = true;
  volatile boolean isDown;
  volatile int responsesToLose;

  /** A hook that runs after the provider has made a refund, but before it responds. */
  volatile Consumer<PaymentEvent> beforeResponse = refund -> {};

  /**
   * Makes a refund directly at the provider, as its dashboard would, and returns the payment event.
   */
  synchronized PaymentEvent refund(String paymentId, long amount) {
    var refund = PaymentEvent.refunded(paymentId, "re_" + (log.size() + 1), Money.of(amount));
    log.add(refund);
    return refund;
  }

  @Override
  public String refund(RefundRequest request) throws IOException {
    PaymentEvent made = make(request);
    beforeResponse.accept(made);
    synchronized (this) {
      if (responsesToLose > 0) {
        responsesToLose--;
        throw new IOException("timeout");
      }
    }
    return made.id();
  }

  private synchronized PaymentEvent make(RefundRequest request) throws IOException {
    requests.add(request);
    if (isDown) {
      throw new IOException("the provider is down");
    }
    String id =
        keys.computeIfAbsent(
            request.key(), key -> refund(request.paymentId(), request.amount().amount()).id());
    return PaymentEvent.refunded(request.paymentId(), id, request.amount());
  }

  @Override
  public synchronized Optional<List<PaymentEvent>> events(String paymentId) {
    return supportsListing
        ? Optional.of(log.stream().filter(event -> event.paymentId().equals(paymentId)).toList())
        : Optional.empty();
  }

  @Override
  public Duration keyLifetime() {
    return Duration.ofHours(1);
  }

  synchronized void expireKeys() {
    keys.clear();
  }

  synchronized List<RefundRequest> requests() {
    return List.copyOf(requests);
  }

  /** Returns each refund that was made, formatted as {@code "<paymentId> <amount>"}. */
  synchronized List<String> refunds() {
    return log.stream().map(event -> event.paymentId() + " " + event.amount()).toList();
  }
}

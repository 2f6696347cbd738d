package io.orderingengine.soak;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A fake payment provider that keeps its records in memory, independent of the database under test.
 * It drops some refund requests and some responses. Thread-safe, because access to all state is
 * synchronized.
 */
final class FaultyCardProvider implements RefundHandler {
  /**
   * The duration of a refund lease. It must cover one provider request, plus one commit that is
   * delayed by a database restart.
   */
  static final Duration LEASE = Duration.ofMinutes(1);

  /**
   * The sampling rate, as 1 in N, for refunds that fail and for orders that are refunded from the
   * provider's dashboard.
   */
  private static final int SAMPLE_INTERVAL = 10;

  /** In every cycle of this many refund requests, one request and one response are dropped. */
  private static final int LOSS_CYCLE = 5;

  /** The provider limitations to simulate. */
  enum Kind {
    FORGETS_KEYS("forgets keys", Duration.ZERO),
    CANNOT_LIST("cannot list refunds", Duration.ofMinutes(4));

    final String description;
    final Duration keyLifetime;

    Kind(String description, Duration keyLifetime) {
      this.description = description;
      this.keyLifetime = keyLifetime;
    }
  }

  /** The events and the running totals of one payment. */
  private static final class Payment {
    final List<PaymentEvent> events = new ArrayList<>();
    long received;
    long held;
  }

  /** A refund id and the expiry of its idempotency key. */
  private record KeyedRefund(String id, Instant expiresAt) {}

  private final Kind kind;
  private final Clock clock;
  private final Map<String, Payment> payments = new HashMap<>();
  private final Map<OrderId, List<Payment>> orders = new LinkedHashMap<>();
  private final Map<String, KeyedRefund> keys = new HashMap<>();
  private final List<PaymentEvent> refunds = new ArrayList<>();
  private final Map<OrderId, Long> dashboardRefunds = new HashMap<>();
  private long requests;
  private long lostResponses;

  FaultyCardProvider(Kind kind, Clock clock) {
    this.kind = kind;
    this.clock = clock;
  }

  Kind kind() {
    return kind;
  }

  synchronized void charge(OrderId order, String paymentId, long amount) {
    if (!payments.containsKey(paymentId)) {
      var payment = new Payment();
      payments.put(paymentId, payment);
      orders.computeIfAbsent(order, unknown -> new ArrayList<>()).add(payment);
    }
    Payment payment = payment(paymentId);
    payment.received += amount;
    recordEvent(PaymentEvent.received(paymentId, Money.of(payment.received)), amount);
  }

  @Override
  public String refund(RefundRequest request) throws IOException {
    return refund(request.paymentId(), request.amount().amount(), request.key());
  }

  /**
   * Makes a refund and returns its id. If {@code key} was used before and has not expired, returns
   * the id of the earlier refund instead.
   *
   * @throws IOException if the request or the response is dropped
   */
  synchronized String refund(String paymentId, long amount, String key) throws IOException {
    long cyclePosition = requests++ % LOSS_CYCLE;
    if (cyclePosition == 0) {
      throw new IOException("the request was lost");
    }
    KeyedRefund refund = keys.get(key);
    if (refund == null || !clock.instant().isBefore(refund.expiresAt())) {
      refund = new KeyedRefund(payOut(paymentId, amount), clock.instant().plus(kind.keyLifetime));
      keys.put(key, refund);
    }
    if (cyclePosition == 2) {
      lostResponses++;
      throw new IOException("the response was lost");
    }
    return refund.id();
  }

  /**
   * Makes a refund without checking the remaining amount, so that {@link #compare} detects excess
   * refunds.
   */
  synchronized String payOut(String paymentId, long amount) {
    PaymentEvent refund =
        PaymentEvent.refunded(paymentId, "re_" + refunds.size(), Money.of(amount));
    refunds.add(refund);
    recordEvent(refund, -amount);
    return refund.id();
  }

  @Override
  public synchronized Optional<List<PaymentEvent>> events(String paymentId) {
    return kind == Kind.CANNOT_LIST
        ? Optional.empty()
        : Optional.of(List.copyOf(payment(paymentId).events));
  }

  @Override
  public Duration keyLifetime() {
    return kind.keyLifetime;
  }

  @Override
  public Duration lease() {
    return LEASE;
  }

  synchronized List<OrderId> orders() {
    return List.copyOf(orders.keySet());
  }

  /** Returns all payment events of an order, as webhooks and the dashboard would show them. */
  synchronized List<PaymentEvent> eventsOfOrder(OrderId order) {
    return payments(order).stream().flatMap(payment -> payment.events.stream()).toList();
  }

  /** Marks every tenth refund as failed. Must be called only once. */
  synchronized void failSomeRefunds() {
    for (int i = SAMPLE_INTERVAL - 1; i < refunds.size(); i += SAMPLE_INTERVAL) {
      PaymentEvent refund = refunds.get(i);
      recordEvent(
          PaymentEvent.refundFailed(refund.paymentId(), refund.id(), refund.amount()),
          refund.amount().amount());
    }
  }

  /**
   * Simulates manual refunds in the provider's dashboard. Refunds an amount of 1 from the first
   * payment of every tenth order, unless that payment is fully refunded.
   */
  synchronized void refundSomeInDashboard() {
    List<OrderId> all = orders();
    for (int i = SAMPLE_INTERVAL - 1; i < all.size(); i += SAMPLE_INTERVAL) {
      OrderId order = all.get(i);
      Payment payment = payments(order).get(0);
      if (payment.held > 0) {
        payOut(payment.events.get(0).paymentId(), 1);
        dashboardRefunds.merge(order, 1L, Long::sum);
      }
    }
  }

  private Payment payment(String paymentId) {
    return Optional.ofNullable(payments.get(paymentId)).orElseThrow();
  }

  private List<Payment> payments(OrderId order) {
    return orders.getOrDefault(order, List.of());
  }

  private void recordEvent(PaymentEvent event, long change) {
    Payment payment = payment(event.paymentId());
    payment.held += change;
    payment.events.add(event);
  }

  /**
   * Checks that the provider holds exactly the amount that the shop is entitled to for each order.
   */
  synchronized SoakResult compare(OrderingEngine engine) {
    long forgotten = 0;
    long twice = 0;
    for (OrderId order : orders.keySet()) {
      List<Payment> ofOrder = payments(order);
      long received = ofOrder.stream().mapToLong(payment -> payment.received).sum();
      long held = ofOrder.stream().mapToLong(payment -> payment.held).sum();
      long entitled = engine.orders().find(order).map(FaultyCardProvider::entitled).orElse(0L);
      long expected = Math.min(entitled, received) - dashboardRefunds.getOrDefault(order, 0L);
      forgotten += held > expected ? 1 : 0;
      twice += held < expected || ofOrder.stream().anyMatch(payment -> payment.held < 0) ? 1 : 0;
    }
    return new SoakResult(
        forgotten + twice == 0,
        "%,d payments, %,d refunds, %,d lost responses, %d forgotten, %d refunded twice"
            .formatted(payments.size(), refunds.size(), lostResponses, forgotten, twice));
  }

  /** Returns the part of an order's card payments that the shop is entitled to keep. */
  private static long entitled(Order order) {
    Money paid = order.paymentAmount().minus(order.balanceAmount());
    return order.status() == OrderStatus.CANCELLED
        ? 0
        : Math.max(0, paid.minus(order.refundedAmount()).amount());
  }
}

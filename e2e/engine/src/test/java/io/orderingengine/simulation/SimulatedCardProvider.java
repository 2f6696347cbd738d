package io.orderingengine.simulation;

import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A simulated payment provider with its own records. It makes one refund per idempotency key until
 * the key expires. A refund never exceeds the payment's remaining amount. Used by one simulated
 * thread at a time.
 */
final class SimulatedCardProvider {
  /** The kinds of provider that can be simulated. */
  enum Kind {
    /**
     * A provider that can list a payment's events, but might discard an idempotency key at any
     * time.
     */
    FORGETS_KEYS,
    /**
     * A provider that lists a payment's events only in its dashboard, not through its API. It keeps
     * each idempotency key for exactly the configured lifetime.
     */
    CANNOT_LIST
  }

  /** A refund and the time at which its idempotency key expires. */
  private record KeyedRefund(PaymentEvent refund, long expiresAt) {}

  /** The provider's records for one payment. */
  private static final class Payment {
    final OrderId order;
    final List<PaymentEvent> events = new ArrayList<>();
    long received;
    long held;
    long disputed;

    Payment(OrderId order) {
      this.order = order;
    }
  }

  final Kind kind;

  /** The minimum time for which idempotency keys are kept. */
  final Duration keyLifetime;

  private final Random random;
  private final Consumer<PaymentEvent> webhooks;
  private final boolean echoesKeys;
  private final Map<String, Payment> payments = new LinkedHashMap<>();
  private final Map<String, KeyedRefund> keys = new HashMap<>();
  private final List<PaymentEvent> refundsThatMayFail = new ArrayList<>();
  private int lastId;

  SimulatedCardProvider(Kind kind, Random random, Consumer<PaymentEvent> webhooks) {
    this.kind = kind;
    this.random = random;
    this.webhooks = webhooks;
    echoesKeys = random.nextBoolean();
    keyLifetime = Duration.ofMinutes(kind == Kind.FORGETS_KEYS ? 0 : 3L * random.nextInt(4));
  }

  OrderId orderOf(String paymentId) {
    return payments.get(paymentId).order;
  }

  List<PaymentEvent> events(String paymentId) {
    return List.copyOf(payments.get(paymentId).events);
  }

  List<PaymentEvent> events(OrderId order) {
    return payments(order).stream().flatMap(payment -> payment.events.stream()).toList();
  }

  /** Returns the net amount of an order's payments after refunds and chargebacks. */
  long held(OrderId order) {
    return payments(order).stream().mapToLong(payment -> payment.held).sum();
  }

  private List<Payment> payments(OrderId order) {
    return payments.values().stream().filter(payment -> payment.order.equals(order)).toList();
  }

  void charge(OrderId order, String paymentId, long amount) {
    Payment payment = payments.computeIfAbsent(paymentId, unknown -> new Payment(order));
    payment.received += amount;
    book(PaymentEvent.received(paymentId, Money.of(payment.received)), amount);
  }

  /**
   * Makes a refund, or returns the earlier refund with the same idempotency key. Returns empty if
   * the request exceeds the payment's remaining amount.
   *
   * @param onNewRefund called with a new refund's id before the refund is booked
   */
  Optional<PaymentEvent> refund(RefundRequest request, String key, Consumer<String> onNewRefund) {
    KeyedRefund known = keys.get(key);
    if (known != null && DeterministicScheduler.nanoTime() < known.expiresAt()) {
      return Optional.of(known.refund());
    }
    if (payments.get(request.paymentId()).held < request.amount().amount()) {
      return Optional.empty();
    }
    String id = nextId("re");
    onNewRefund.accept(id);
    PaymentEvent refund =
        PaymentEvent.refunded(request.paymentId(), id, request.amount())
            .withRefundKey(echoesKeys ? key : null);
    Duration kept = kind == Kind.FORGETS_KEYS ? Duration.ofMinutes(random.nextInt(3)) : keyLifetime;
    keys.put(key, new KeyedRefund(refund, DeterministicScheduler.nanoTime() + kept.toNanos()));
    bookRefund(refund);
    return Optional.of(refund);
  }

  /** Simulates a dashboard refund of part or all of a random payment. */
  void refundInDashboard() {
    anyPayment(payment -> payment.held > 0)
        .ifPresent(
            id -> bookRefund(PaymentEvent.refunded(id, nextId("re"), upTo(payments.get(id).held))));
  }

  /** Makes a randomly chosen earlier refund fail. */
  void failRefund() {
    if (!refundsThatMayFail.isEmpty()) {
      PaymentEvent refund = refundsThatMayFail.remove(random.nextInt(refundsThatMayFail.size()));
      book(
          PaymentEvent.refundFailed(refund.paymentId(), refund.id(), refund.amount())
              .withRefundKey(refund.refundKey()),
          refund.amount().amount());
    }
  }

  /** Charges back part or all of a random payment, even if the payment was refunded. */
  void chargeBack() {
    anyPayment(payment -> payment.disputed < payment.received)
        .ifPresent(
            id -> {
              Payment payment = payments.get(id);
              Money amount = upTo(payment.received - payment.disputed);
              payment.disputed += amount.amount();
              book(PaymentEvent.reversed(id, nextId("dp"), amount), -amount.amount());
            });
  }

  /** Reinstates part or all of a random chargeback, as if the shop had won the dispute. */
  void reinstate() {
    anyPayment(payment -> payment.disputed > 0).ifPresent(id -> reinstate(id, payments.get(id)));
  }

  /**
   * Records that charged-back money was returned to the shop. A payment's first reinstatement has
   * the same event id as its first chargeback.
   */
  private void reinstate(String paymentId, Payment payment) {
    boolean isFirst =
        payment.events.stream().noneMatch(event -> event.type() == PaymentEvent.Type.REINSTATED);
    PaymentEvent chargeback =
        payment.events.stream()
            .filter(event -> event.type() == PaymentEvent.Type.REVERSED)
            .findFirst()
            .orElseThrow();
    Money amount = upTo(payment.disputed);
    payment.disputed -= amount.amount();
    String id = isFirst ? chargeback.id() : nextId("dp");
    book(PaymentEvent.reinstated(paymentId, id, amount), amount.amount());
  }

  private Optional<String> anyPayment(Predicate<Payment> filter) {
    List<String> ids =
        payments.keySet().stream().filter(id -> filter.test(payments.get(id))).toList();
    return ids.isEmpty() ? Optional.empty() : Optional.of(ids.get(random.nextInt(ids.size())));
  }

  /**
   * Returns a random amount: 5, 10 or {@code max}, but never more than {@code max}. There are few
   * choices, so that unrelated events often have equal amounts.
   */
  private Money upTo(long max) {
    return Money.of(random.nextBoolean() ? max : Math.min(max, 5L + 5L * random.nextInt(2)));
  }

  private String nextId(String prefix) {
    return prefix + "_" + ++lastId;
  }

  private void bookRefund(PaymentEvent refund) {
    refundsThatMayFail.add(refund);
    book(refund, -refund.amount().amount());
  }

  private void book(PaymentEvent event, long change) {
    Payment payment = payments.get(event.paymentId());
    payment.held += change;
    payment.events.add(event);
    webhooks.accept(event);
  }
}

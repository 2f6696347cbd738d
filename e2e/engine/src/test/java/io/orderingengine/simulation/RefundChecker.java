package io.orderingengine.simulation;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundRequest;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the engine's refunds with the provider's records, without using the engine's ledger.
 *
 * <p>Refunds race with webhooks, so each refund is checked against the largest amount that the
 * engine could consider owed. An event that raises this amount counts as soon as its delivery
 * begins. An event that lowers the amount counts only if the engine acknowledged it before the
 * sender started, or if the provider listed it for the sender. The engine's own refunds always
 * count, even if their responses were lost.
 */
final class RefundChecker {
  private final SimulatedCardProvider provider;
  private final OrderingEngine reader;
  private final StringBuilder violations;
  private final Set<PaymentEvent> delivered = new HashSet<>();
  private final Set<PaymentEvent> acknowledged = new HashSet<>();
  private final Set<String> ownRefunds = new HashSet<>();
  private final Map<String, RefundRequest> requests = new HashMap<>();

  RefundChecker(SimulatedCardProvider provider, OrderingEngine reader, StringBuilder violations) {
    this.provider = provider;
    this.reader = reader;
    this.violations = violations;
  }

  void deliveryBegins(PaymentEvent event) {
    delivered.add(event);
  }

  void deliverySucceeded(PaymentEvent event) {
    acknowledged.add(event);
  }

  /** Returns a modifiable copy of the events that the engine has acknowledged. */
  Set<PaymentEvent> acknowledged() {
    return new HashSet<>(acknowledged);
  }

  /** Checks that an idempotency key is never reused for a different request. */
  void checkRequest(RefundRequest request) {
    RefundRequest first = requests.putIfAbsent(request.key(), request);
    if (first != null && !first.equals(request)) {
      report("key reused: %s after %s", request, first);
    }
  }

  /** Checks that the provider's next refund does not exceed the amount owed. */
  void checkRefund(RefundRequest request, String refundId, Set<PaymentEvent> known) {
    Map<String, List<PaymentEvent>> payments =
        provider.events(request.orderId()).stream()
            .filter(
                event ->
                    lowersRefund(event)
                        ? known.contains(event) || ownRefunds.contains(event.id())
                        : delivered.contains(event))
            .collect(Collectors.groupingBy(PaymentEvent::paymentId));
    long held = payments.values().stream().mapToLong(events -> maxHeld(events, known)).sum();
    long owed =
        Math.min(
            held - entitled(order(request.orderId())),
            held(payments.getOrDefault(request.paymentId(), List.of())));
    if (request.amount().amount() > owed) {
      report("sent too much: %s as %s, but at most %s was owed", request, refundId, owed);
    }
    ownRefunds.add(refundId);
  }

  /**
   * Returns an upper bound for how much of a payment the shop still holds from the engine's point
   * of view. Until the engine has recorded the payment itself, it is allowed to ignore the
   * payment's refunds and chargebacks.
   */
  private static long maxHeld(List<PaymentEvent> events, Set<PaymentEvent> known) {
    boolean isReceived = ofType(events, PaymentEvent.Type.RECEIVED).anyMatch(known::contains);
    return isReceived ? held(events) : Math.max(0, held(events));
  }

  private static boolean lowersRefund(PaymentEvent event) {
    return event.type() == PaymentEvent.Type.REFUNDED || event.type() == PaymentEvent.Type.REVERSED;
  }

  private static long held(List<PaymentEvent> events) {
    Set<String> failed =
        ofType(events, PaymentEvent.Type.REFUND_FAILED)
            .map(PaymentEvent::id)
            .collect(Collectors.toSet());
    long received =
        ofType(events, PaymentEvent.Type.RECEIVED)
            .mapToLong(event -> event.amount().amount())
            .max()
            .orElse(0);
    long refunded =
        sum(ofType(events, PaymentEvent.Type.REFUNDED).filter(each -> !failed.contains(each.id())));
    return received - refunded - netReversals(events);
  }

  private static long netReversals(List<PaymentEvent> ofOnePayment) {
    return Math.max(
        0,
        sum(ofType(ofOnePayment, PaymentEvent.Type.REVERSED))
            - sum(ofType(ofOnePayment, PaymentEvent.Type.REINSTATED)));
  }

  /**
   * Returns the amount that the customer should still owe. After an order is paid, only a
   * chargeback can make the customer owe money again.
   */
  private static long due(Order order, long shortfall, List<PaymentEvent> events) {
    long reversed =
        events.stream().collect(Collectors.groupingBy(PaymentEvent::paymentId)).values().stream()
            .mapToLong(RefundChecker::netReversals)
            .sum();
    return order.status() == OrderStatus.PAID ? Math.min(shortfall, reversed) : shortfall;
  }

  private static Stream<PaymentEvent> ofType(List<PaymentEvent> events, PaymentEvent.Type type) {
    return events.stream().filter(event -> event.type() == type);
  }

  private static long sum(Stream<PaymentEvent> events) {
    return events.mapToLong(event -> event.amount().amount()).sum();
  }

  private Order order(OrderId id) {
    return reader.orders().find(id).orElseThrow();
  }

  /** Returns the part of the card payments that the shop is entitled to keep. */
  private static long entitled(Order order) {
    long cardPart = order.paymentAmount().minus(order.balanceAmount()).amount();
    return order.status() == OrderStatus.CANCELLED
        ? 0
        : Math.max(0, cardPart - order.refundedAmount().amount());
  }

  /**
   * Checks an order after all webhooks and refunds are complete. The shop must hold exactly the
   * amount that it is entitled to. A smaller amount is allowed only after a dashboard refund or a
   * chargeback.
   */
  void checkAtEnd(OrderId id) {
    Order order = order(id);
    List<PaymentEvent> events = provider.events(id);
    long held = provider.held(id);
    long entitled = entitled(order);
    long due = due(order, entitled - held, events);
    Predicate<PaymentEvent> isTakenByOthers =
        event -> lowersRefund(event) && !ownRefunds.contains(event.id());
    if (held > entitled) {
      report("forgotten: order %s holds %s instead of %s", id, held, entitled);
    } else if (held < entitled && events.stream().noneMatch(isTakenByOthers)) {
      report("refunded twice: order %s holds %s instead of %s", id, held, entitled);
    } else if (order.toPay().amount() != due) {
      report("order %s has %s due instead of %s", id, order.toPay(), due);
    }
    Set<PaymentEvent> recorded =
        comparable(reader.payments().history(id).stream().map(each -> each.event()));
    if (!recorded.equals(comparable(events.stream()))) {
      report("the history of order %s is %s instead of %s", id, recorded, events);
    }
  }

  /**
   * Normalizes events for comparison by removing their idempotency keys. Also omits {@code
   * RECEIVED} events, because the engine's history keeps only the one with the largest total.
   */
  private static Set<PaymentEvent> comparable(Stream<PaymentEvent> events) {
    return events
        .filter(event -> event.type() != PaymentEvent.Type.RECEIVED)
        .map(event -> event.withRefundKey(null))
        .collect(Collectors.toSet());
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private void report(String format, Object... arguments) {
    violations.append(format.formatted(arguments)).append('\n');
  }
}

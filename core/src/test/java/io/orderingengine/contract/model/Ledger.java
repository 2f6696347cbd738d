package io.orderingengine.contract.model;

import io.orderingengine.contract.model.ModelRows.Order;
import io.orderingengine.payment.PaymentEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** The events of one provider payment, from which the model derives what the payment holds. */
final class Ledger {
  final Order order;
  final String reference;

  /** Whether {@code confirmPayment} has rejected the payment, so that all of it is owed. */
  final boolean isRefused;

  final Instant created;
  Instant modified;

  /** The largest total that was reported. */
  long received;

  /** The refunds that were marked as sent without an id, and that no report has used up. */
  long unnamed;

  /** The amounts of all events but {@code RECEIVED}. */
  final Map<Identity, Long> events = new HashMap<>();

  record Identity(PaymentEvent.Type type, String id) {}

  Ledger(Order order, String reference, boolean isRefused, Instant now) {
    this.order = order;
    this.reference = reference;
    this.isRefused = isRefused;
    created = now;
    modified = now;
  }

  static boolean isRefund(PaymentEvent.Type type) {
    return type == PaymentEvent.Type.REFUNDED || type == PaymentEvent.Type.REFUND_FAILED;
  }

  boolean has(PaymentEvent.Type type, String id) {
    return events.containsKey(new Identity(type, id));
  }

  /** Returns the recorded amount, or null. A refund and its failure have the same one. */
  Long amountOf(Identity event) {
    return isRefund(event.type())
        ? events.getOrDefault(
            new Identity(PaymentEvent.Type.REFUNDED, event.id()),
            events.get(new Identity(PaymentEvent.Type.REFUND_FAILED, event.id())))
        : events.get(event);
  }

  long sum(PaymentEvent.Type type) {
    return events.entrySet().stream()
        .filter(event -> event.getKey().type() == type)
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** Returns the sum of the reported refunds that have not failed. */
  long refunded() {
    return events.entrySet().stream()
        .filter(event -> event.getKey().type() == PaymentEvent.Type.REFUNDED)
        .filter(event -> !has(PaymentEvent.Type.REFUND_FAILED, event.getKey().id()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  String line() {
    return Text.line("paid", reference, order.id, received, isRefused, created, modified);
  }
}

package io.orderingengine.handlers;

import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What really happened to the money of one order. Never reads the engine. Not thread-safe. */
final class Books {
  static final long PRICE = 1_000;

  /** The payment that the handler does not know. */
  static final String TRANSFER = "transfer";

  /** The events so far. A refund has a key if the engine has requested it. */
  final List<PaymentEvent> events = new ArrayList<>();

  /** The events that a webhook or an operator has recorded. */
  final Set<PaymentEvent> delivered = new HashSet<>();

  /** What the shop may keep. */
  long entitled = PRICE;

  long paidManually;

  PaymentEvent add(PaymentEvent event) {
    events.add(event);
    return event;
  }

  PaymentEvent refund(String payment, long amount, String key) {
    return add(
        PaymentEvent.refunded(payment, "re" + events.size(), Money.of(amount)).withRefundKey(key));
  }

  Stream<PaymentEvent> all(PaymentEvent.Type type) {
    return events.stream().filter(event -> event.type() == type);
  }

  /** Returns the refunds that have not failed and the chargebacks that were not reinstated. */
  Stream<PaymentEvent> outflows() {
    return Stream.concat(
        standing(PaymentEvent.Type.REFUNDED, PaymentEvent.Type.REFUND_FAILED), chargebacks());
  }

  Stream<PaymentEvent> chargebacks() {
    return standing(PaymentEvent.Type.REVERSED, PaymentEvent.Type.REINSTATED);
  }

  private Stream<PaymentEvent> standing(PaymentEvent.Type type, PaymentEvent.Type undo) {
    return all(type).filter(event -> all(undo).noneMatch(other -> other.id().equals(event.id())));
  }

  /** Returns what the provider still holds of a payment. */
  long held(String payment) {
    Predicate<PaymentEvent> isOfPayment = event -> event.paymentId().equals(payment);
    return sum(all(PaymentEvent.Type.RECEIVED).filter(isOfPayment))
        - sum(outflows().filter(isOfPayment));
  }

  /** Returns what the shop holds beyond what it may keep, if only some outflows count. */
  long excess(Predicate<PaymentEvent> counts) {
    return sum(all(PaymentEvent.Type.RECEIVED))
        - sum(outflows().filter(counts))
        - paidManually
        - entitled;
  }

  /** Returns the reinstatements that may offset another chargeback until their own is delivered. */
  long earlyReinstatements() {
    return sum(all(PaymentEvent.Type.REVERSED).filter(event -> !delivered.contains(event)))
        - sum(chargebacks().filter(event -> !delivered.contains(event)));
  }

  static long sum(Stream<PaymentEvent> events) {
    return events.mapToLong(event -> event.amount().amount()).sum();
  }
}

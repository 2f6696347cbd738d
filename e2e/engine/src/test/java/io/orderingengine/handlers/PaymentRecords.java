package io.orderingengine.handlers;

import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.payment.PaymentEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The source of truth for one order's payments and refunds, kept independently of the engine. Not
 * thread-safe.
 */
final class PaymentRecords {
  static final long PRICE = 1_000;

  /** The payment id of a bank transfer. The refund handler rejects this id as unknown. */
  static final String TRANSFER = "transfer";

  final FakeProvider provider;

  /** The events that a webhook or an operator has recorded in the engine. */
  final Set<PaymentEvent> delivered = new HashSet<>();

  /** The amount that the shop is entitled to keep. */
  long entitled = PRICE;

  long paidManually;

  PaymentRecords(FakeProvider provider) {
    this.provider = provider;
  }

  /**
   * Returns all payment events. A refund has an idempotency key only if the engine requested it.
   */
  List<PaymentEvent> events() {
    return provider.events();
  }

  Stream<PaymentEvent> all(PaymentEvent.Type type) {
    return events().stream().filter(event -> event.type() == type);
  }

  /** Returns all refunds and chargebacks, except failed refunds and reinstated chargebacks. */
  Stream<PaymentEvent> outflows() {
    return Stream.concat(
        outstanding(PaymentEvent.Type.REFUNDED, PaymentEvent.Type.REFUND_FAILED), chargebacks());
  }

  Stream<PaymentEvent> chargebacks() {
    return outstanding(PaymentEvent.Type.REVERSED, PaymentEvent.Type.REINSTATED);
  }

  private Stream<PaymentEvent> outstanding(PaymentEvent.Type type, PaymentEvent.Type undo) {
    return all(type).filter(event -> all(undo).noneMatch(other -> other.id().equals(event.id())));
  }

  /** Returns a payment's received amount minus its outstanding refunds and chargebacks. */
  long held(String payment) {
    Predicate<PaymentEvent> isOfPayment = event -> event.paymentId().equals(payment);
    return sum(all(PaymentEvent.Type.RECEIVED).filter(isOfPayment))
        - sum(outflows().filter(isOfPayment));
  }

  /**
   * Returns the amount that the shop holds in excess of {@code entitled}.
   *
   * @param counts selects the refunds and chargebacks to deduct from the amount received
   */
  long excess(Predicate<PaymentEvent> counts) {
    return sum(all(PaymentEvent.Type.RECEIVED))
        - sum(outflows().filter(counts))
        - paidManually
        - entitled;
  }

  /**
   * Returns the total of the chargebacks that are already reinstated, although the chargeback's own
   * webhook has not been delivered. Until that webhook arrives, the engine might apply the
   * reinstatement to a different chargeback.
   */
  long earlyReinstatements() {
    return sum(all(PaymentEvent.Type.REVERSED).filter(event -> !delivered.contains(event)))
        - sum(chargebacks().filter(event -> !delivered.contains(event)));
  }

  static long sum(Stream<PaymentEvent> events) {
    return events.mapToLong(event -> event.amount().amount()).sum();
  }
}

package io.orderingengine.contract.model.rules;

import io.orderingengine.contract.model.ResultFormat;
import io.orderingengine.contract.model.rules.ModelState.Order;
import io.orderingengine.payment.PaymentEvent;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The model's record of one provider payment and its events. */
public final class ModelPayment {
  public final Order order;
  final String reference;

  /** Whether the payment is stored as refused, in which case it must be refunded in full. */
  final boolean isRefused;

  final Instant created;
  Instant modified;

  /** The largest received total that the provider has reported. */
  public long received;

  /** The part of {@link #received} that never came. */
  long corrected;

  /**
   * The total of the refunds that were marked as sent without a refund id, and that no payment
   * event has matched yet.
   */
  long sentWithoutId;

  /** The value of {@link #sentWithoutId} before any event matched it. */
  long firstSentWithoutId;

  /** The ids of the refunds that have matched a part of {@link #sentWithoutId}. */
  final Set<String> matchedIds = new HashSet<>();

  private final Set<String> idsBeforeSum = new HashSet<>();

  /** The part of the refunds that an operator paid without the provider. */
  long refundedManually;

  /** The amount of each event, except for {@code RECEIVED} events. */
  public final Map<Identity, Long> events = new HashMap<>();

  /** The id of an event that counts as a refund while its type is unknown, or null. */
  String untypedId;

  public record Identity(PaymentEvent.Type type, String id) {}

  ModelPayment(Order order, String reference, boolean isRefused, Instant now) {
    this.order = order;
    this.reference = reference;
    this.isRefused = isRefused;
    created = now;
    modified = now;
  }

  static boolean isRefund(PaymentEvent.Type type) {
    return type == PaymentEvent.Type.REFUNDED || type == PaymentEvent.Type.REFUND_FAILED;
  }

  void sendWithoutId(long amount) {
    sentWithoutId = amount;
    firstSentWithoutId = amount;
    refundIds().forEach(idsBeforeSum::add);
  }

  private Stream<String> refundIds() {
    return events.keySet().stream().filter(e -> isRefund(e.type())).map(Identity::id).distinct();
  }

  /** Returns whether a new refund and some reported ones add up to the sum, or to its rest. */
  boolean completesSum(long amount) {
    List<String> parts =
        refundIds().filter(id -> !idsBeforeSum.contains(id) && !id.equals(untypedId)).toList();
    List<String> unmatched = parts.stream().filter(id -> !matchedIds.contains(id)).toList();
    return addUp(parts, firstSentWithoutId - amount) || addUp(unmatched, sentWithoutId - amount);
  }

  private boolean addUp(List<String> ids, long sum) {
    if (sum <= 0 || ids.isEmpty()) {
      return sum == 0;
    }
    List<String> rest = ids.subList(1, ids.size());
    return addUp(rest, sum)
        || addUp(rest, sum - amountOf(new Identity(PaymentEvent.Type.REFUNDED, ids.get(0))));
  }

  boolean has(PaymentEvent.Type type, String id) {
    return events.containsKey(new Identity(type, id));
  }

  /**
   * Returns an event's recorded amount, or null. A refund event and the matching failure event have
   * the same amount.
   */
  Long amountOf(Identity event) {
    return isRefund(event.type())
        ? events.getOrDefault(
            new Identity(PaymentEvent.Type.REFUNDED, event.id()),
            events.get(new Identity(PaymentEvent.Type.REFUND_FAILED, event.id())))
        : events.get(event);
  }

  public long sum(PaymentEvent.Type type) {
    return events.entrySet().stream()
        .filter(event -> event.getKey().type() == type)
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** Returns the sum of the recorded refunds that have not failed. */
  long refunded() {
    return events.entrySet().stream()
        .filter(event -> event.getKey().type() == PaymentEvent.Type.REFUNDED)
        .filter(event -> !has(PaymentEvent.Type.REFUND_FAILED, event.getKey().id()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** Returns the amount of the event whose type is unknown, or zero. */
  long untyped() {
    return untypedId == null ? 0 : events.get(new Identity(PaymentEvent.Type.REFUNDED, untypedId));
  }

  /** Gives the untyped event the type that an event with its id implies. */
  void classify(PaymentEvent.Type implying) {
    if (!isRefund(implying)) {
      Long amount = events.remove(new Identity(PaymentEvent.Type.REFUNDED, untypedId));
      events.put(new Identity(PaymentEvent.Type.REVERSED, untypedId), amount);
    }
    untypedId = null;
  }

  /** Returns the number of events that are or may be reversals. */
  long reversals() {
    return events.keySet().stream()
            .filter(event -> event.type() == PaymentEvent.Type.REVERSED)
            .count()
        + (untypedId == null ? 0 : 1);
  }

  String line() {
    return ResultFormat.line("paid", reference, order.id, received, isRefused, created, modified);
  }
}

package io.orderingengine.contract.books;

import io.orderingengine.contract.books.ShopFacade.Call;
import io.orderingengine.contract.books.ShopFacade.Operation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The events of one provider payment. */
final class ExpectedPayment {
  final String id;
  long received;

  /** The events that have taken effect, except for {@code RECEIVED} events. */
  final List<Call> events = new ArrayList<>();

  /**
   * The events that arrived before the payment's {@code RECEIVED} event. They take effect when that
   * event arrives.
   */
  final List<Call> early = new ArrayList<>();

  /** The total of the refunds that were sent without an id and are not yet matched to a webhook. */
  long sentWithoutId;

  /** The ids of the refunds that were reported without a type, and so may be chargebacks. */
  final Set<String> untyped = new HashSet<>();

  ExpectedPayment(String id) {
    this.id = id;
  }

  boolean has(Operation verb, String reference) {
    return Stream.concat(events.stream(), early.stream())
        .anyMatch(event -> event.verb() == verb && event.reference().equals(reference));
  }

  void report(Call event, boolean isUntyped) {
    events.add(event);
    if (event.verb() == Operation.REFUNDED) {
      sentWithoutId -= Math.min(sentWithoutId, event.amount());
      if (isUntyped) {
        untyped.add(event.reference());
      }
    } else if (event.verb() == Operation.REFUND_FAILED) {
      untyped.remove(event.reference());
    }
  }

  /**
   * Returns the total of the chargebacks, including untyped refunds because they may be
   * chargebacks.
   */
  long chargebacks() {
    return reversed()
        + sum(
            events.stream().filter(event -> untyped.contains(event.reference())).toList(),
            Operation.REFUNDED);
  }

  long held() {
    return received
        - sentWithoutId
        - sum(Operation.REFUNDED)
        - sum(Operation.REFUND_MANUALLY)
        + sum(Operation.REFUND_FAILED)
        - reversed();
  }

  long reversed() {
    return Math.max(0, sum(Operation.REVERSED) - sum(Operation.REINSTATED));
  }

  long sum(Operation verb) {
    return sum(events, verb);
  }

  private static long sum(List<Call> events, Operation verb) {
    return events.stream().filter(event -> event.verb() == verb).mapToLong(Call::amount).sum();
  }
}

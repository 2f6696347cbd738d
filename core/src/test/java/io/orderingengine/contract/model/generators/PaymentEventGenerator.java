package io.orderingengine.contract.model.generators;

import io.orderingengine.contract.model.Call;
import io.orderingengine.payment.PaymentEvent;
import java.util.List;
import java.util.Random;

/**
 * Generates random payment events. There are few ids and amounts, so that events often repeat or
 * conflict.
 */
final class PaymentEventGenerator {
  static final List<String> REFERENCES = List.of("r0", "r1", "r2", "r3");

  /** An amount that fits in a {@code long}, but overflows when doubled. */
  private static final long LARGE = Long.MAX_VALUE / 4 * 3;

  private static final long[] TOTALS = {0, 2, 2, 5, 5, 9, 9, 14, 14, 20, 30, 60, LARGE};
  private static final long[] AMOUNTS = {1, 3, 3, 3, 8, 8, 25};
  private static final PaymentEvent.Type[] TYPES = PaymentEvent.Type.values();

  private final Random random;

  PaymentEventGenerator(Random random) {
    this.random = random;
  }

  /** Returns the order's default payment reference, or sometimes a random reference. */
  String reference(long order) {
    int any = random.nextInt(REFERENCES.size());
    return REFERENCES.get(random.nextInt(3) == 0 ? any : (int) (order % REFERENCES.size()));
  }

  Call event(long order) {
    PaymentEvent.Type type =
        random.nextInt(5) == 0 ? PaymentEvent.Type.RECEIVED : TYPES[random.nextInt(TYPES.length)];
    return type == PaymentEvent.Type.RECEIVED
        ? receipt(order)
        : new Call.RecordEvent(
            order, type, reference(order), "m" + random.nextInt(2), amount(AMOUNTS));
  }

  Call receipt(long order) {
    String reference = reference(order);
    return new Call.RecordEvent(
        order, PaymentEvent.Type.RECEIVED, reference, reference, amount(TOTALS));
  }

  Call refused(long order) {
    return new Call.StoreRefusedPayment(order, reference(order), Math.max(1, amount(TOTALS)));
  }

  Call untyped(long order) {
    return new Call.StoreUntypedEvent(order, "m0", Math.max(1, amount(AMOUNTS)));
  }

  /** Returns calls that pay order 1 and then charge back that payment. */
  List<Call> chargeback() {
    return List.of(
        new Call.ReceiveAmountDue(1, "r1"),
        new Call.RecordEvent(1, PaymentEvent.Type.REVERSED, "r1", "m0", amount(AMOUNTS)));
  }

  private long amount(long[] amounts) {
    return random.nextInt(60) == 0 ? -random.nextInt(2) : amounts[random.nextInt(amounts.length)];
  }
}

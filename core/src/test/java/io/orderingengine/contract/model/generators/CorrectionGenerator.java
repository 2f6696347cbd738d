package io.orderingengine.contract.model.generators;

import io.orderingengine.contract.model.Call;
import io.orderingengine.contract.model.drivers.EntityNumbers.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;

/** Generates an operator's corrections, such as waivers, refused parcels and new external ids. */
record CorrectionGenerator(Random random) {
  Call ofOrder(long order) {
    return switch (random.nextInt(8)) {
      case 0 -> new Call.ReturnAllUnpaid(order);
      case 1 -> new Call.Waive(order, null, key());
      case 2, 3, 4 -> ofDebt(order);
      default -> new Call.Waive(order, oneOf(0L, 1L, 1L, 2L, 5L, 12L, Long.MAX_VALUE), key());
    };
  }

  Call ofDebt(long order) {
    return switch (random.nextInt(4)) {
      case 0 -> new Call.WriteOff(order);
      case 1 -> new Call.FindDebt(order);
      case 2 -> new Call.Collect(order, null, key());
      default -> new Call.Collect(order, oneOf(0L, 1L, 1L, 2L, 5L, 12L, Long.MAX_VALUE), key());
    };
  }

  /** Returns calls that ship the first order unpaid, and take it back after some other calls. */
  List<Call> refusedInvoice(Supplier<Call> other) {
    List<Call> calls = new ArrayList<>(List.of(new Call.AcceptUnpaid(1), new Call.Ship(1)));
    for (int steps = random.nextInt(9); steps > 0; steps--) {
      var unit = new Call.Returned(oneOf(1, 1, 2), 1, random.nextBoolean());
      calls.add(random.nextBoolean() ? other.get() : new Call.Refund(1, List.of(unit), null));
    }
    calls.add(new Call.ReturnAllUnpaid(1));
    return calls;
  }

  Call externalId() {
    return new Call.ChangeExternalId(
        oneOf(Kind.PRODUCT, Kind.OPTION, Kind.COUPON),
        oneOf(1, 1, 2, 2, 3),
        oneOf(null, "", "e0", "e1", "e1", "e1", "e2"));
  }

  Call transfer() {
    return new Call.Transfer(
        oneOf(1, 1, 2, 3), oneOf(1, 2, 2, 3), oneOf(0L, 1L, 30L, 30L, 90L, Long.MAX_VALUE), key());
  }

  private String key() {
    return "k" + random.nextInt(4);
  }

  @SafeVarargs
  private <T> T oneOf(T... values) {
    return values[random.nextInt(values.length)];
  }
}

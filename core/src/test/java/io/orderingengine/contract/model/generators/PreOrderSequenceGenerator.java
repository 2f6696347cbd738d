package io.orderingengine.contract.model.generators;

import io.orderingengine.contract.model.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Generates sales, arrivals and withdrawals of incoming units. Each order has its own time, because
 * ids do not follow the sequence of calls.
 */
record PreOrderSequenceGenerator(Random random) {
  List<Call> sequence() {
    List<Call> calls = new ArrayList<>();
    calls.add(new Call.Register("Ada", null, 5_000, null));
    calls.add(new Call.AddProduct(null, List.of(option(), option()), null));
    calls.add(new Call.AdjustIncoming(1, 6, "first"));
    for (int i = 0; i < 30; i++) {
      calls.add(new Call.AdvanceClock(1));
      calls.add(call(1L + random.nextInt(2), 1L + random.nextInt(2 + i / 5)));
    }
    return calls;
  }

  private Call.NewOption option() {
    return new Call.NewOption(7, random.nextInt(3), null, null);
  }

  private Call call(long option, long order) {
    long units = 1L + random.nextInt(3);
    String key = "k" + random.nextInt(40);
    return switch (random.nextInt(26)) {
      case 0, 1, 2 -> order(List.of(new Call.Line(option, units, 0, 0, null)));
      case 3, 4 ->
          order(List.of(new Call.Line(1, units, 0, 0, null), new Call.Line(2, 1, 0, 0, null)));
      case 5, 6 -> new Call.AdjustIncoming(option, 2 * units, key);
      case 7 -> new Call.AdjustIncoming(option + random.nextInt(2), -random.nextInt(6), key);
      case 8, 9 -> new Call.AdjustStock(option, units, null);
      case 10 -> new Call.Cancel(null, order, null);
      case 11 -> new Call.Ship(order);
      case 12, 13, 14 ->
          new Call.Refund(
              order,
              List.of(new Call.Returned(option, 1 + units / 3, random.nextInt(3) == 0)),
              null);
      case 15, 16 -> new Call.SetStockLevel(option, random.nextInt(5), 2L * random.nextInt(3));
      case 17, 18 -> new Call.ShipParcel(order, true, units == 3, "p" + random.nextLong());
      case 19 -> new Call.Hold(order, "review");
      case 20 -> new Call.ReleaseHold(order, "review");
      default -> new Call.FindWaiting(order, option);
    };
  }

  private Call order(List<Call.Line> lines) {
    return new Call.Order(random.nextInt(4) > 0, 1, lines, null, 0, null, null, 0, 0, null, null);
  }
}

package io.orderingengine.contract.model.generators;

import io.orderingengine.contract.model.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

/** Generates holds, terms and replaced carts between the calls of a trade. */
record HoldSequenceGenerator(Random random) {
  List<Call> sequence() {
    var trade = new TradeSequenceGenerator(random);
    List<Call> calls = trade.opening();
    if (random.nextInt(6) == 0) {
      IntStream.range(0, 9).forEach(i -> calls.add(new Call.Hold(1, "more-" + i)));
    }
    for (int i = 0; i < 36; i++) {
      long order = 1L + random.nextInt(1 + i / 10);
      calls.add(random.nextInt(5) < 2 ? trade.step(order) : step(order, "parcel-" + i));
    }
    return calls;
  }

  private Call step(long order, String key) {
    return switch (random.nextInt(14)) {
      case 0, 1, 2 -> new Call.Hold(order, name());
      case 3, 4, 5 -> new Call.ReleaseHold(order, name());
      case 6, 7 -> new Call.AcceptOnTerms(order, 30 * random.nextInt(2));
      case 8 -> new Call.ShipParcel(order, false, random.nextBoolean(), key);
      case 9 -> new Call.Ship(order);
      case 10 -> random.nextInt(4) == 0 ? new Call.Quote(cart(order)) : cart(order);
      default -> new Call.FindHolds(order);
    };
  }

  private Call.Cart cart(long replaced) {
    var lines = List.of(new Call.Line(1, 1));
    String key = "cart-" + random.nextInt(4);
    var order = new Call.Order(random.nextBoolean(), 1, lines, null, 0, null, null, 0, 0, key);
    List<String> holds = new ArrayList<>();
    IntStream.range(0, random.nextInt(3)).forEach(i -> holds.add(name()));
    Call.Cart cart = new Call.Cart(order, null, Map.of()).holding(holds);
    return random.nextBoolean() ? cart : cart.with(Call.Replacing.own(replaced));
  }

  private String name() {
    return random.nextInt(3) == 0 ? "address" : "review";
  }
}

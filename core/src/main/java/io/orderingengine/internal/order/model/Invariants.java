package io.orderingengine.internal.order.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The invariants of an order. {@link SalesOrder} asserts them after each change. */
final class Invariants {
  private Invariants() {}

  /** Returns the invariants that a change has broken. Damaged data is left to the audit. */
  static List<String> brokenBy(OrderFacts before, OrderFacts after) {
    List<String> broken = broken(after);
    broken.removeAll(broken(before));
    return broken;
  }

  private static List<String> broken(OrderFacts order) {
    OrderMoney money = order.money();
    Goods goods = order.goods();
    Map<String, Boolean> all =
        Map.of(
            "0 <= deducted <= refunded <= price",
                ascend(0, money.deducted(), money.refunded(), money.price()),
            "0 <= balance part <= payable", ascend(0, money.balancePart(), money.payable()),
            "0 <= settled", ascend(0, order.funding().settled()),
            "the lines share the discount",
                goods.lines().stream().mapToLong(line -> line.price().discountShare()).sum()
                    == order.pricing().discount(),
            "every unit is to ship, with the customer, or taken back",
                goods.lines().stream().map(Line::units).allMatch(Invariants::addUp),
            "a shipped order has nothing to ship",
                goods.shippedAt() == null || goods.unitsToShip() == 0);
    return all.keySet().stream()
        .filter(name -> Boolean.FALSE.equals(all.get(name)))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static boolean addUp(Units units) {
    return ascend(0, units.returned(), units.shipped())
        && ascend(units.returned(), units.takenBack())
        && ascend(0, units.restocked(), units.takenBack())
        && ascend(0, units.toShip());
  }

  private static boolean ascend(long... values) {
    return IntStream.range(1, values.length).allMatch(i -> values[i - 1] <= values[i]);
  }
}

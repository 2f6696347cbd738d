package io.orderingengine.internal.order.model;

import io.orderingengine.order.OrderStatus;
import java.util.List;
import java.util.stream.Stream;

/** The write-offs of an order that are in effect. */
public record WriteOffs(List<WriteOff> all) {
  public static final WriteOffs NONE = new WriteOffs(List.of());

  /**
   * The shop's decision to stop pursuing an amount due.
   *
   * @param reversals the number of reversals that the order had at that time
   */
  public record WriteOff(long amount, long reversals) {}

  /**
   * Returns whether the order's amount due is written off. A higher amount due or a unit to ship
   * makes the order open work again, unless the unit is a replacement. So does a later reversal,
   * except on an invoice.
   */
  public boolean cover(OrderFacts order) {
    boolean isInvoice = order.status() == OrderStatus.PLACED;
    return (order.unitsToShip() == 0 || order.goods().shipsOnlyReplacements())
        && all.stream()
            .anyMatch(
                each ->
                    (isInvoice || each.reversals >= order.chargebacks().count())
                        && each.amount >= order.amountDue());
  }

  WriteOffs plus(long amount, long reversals) {
    return new WriteOffs(
        Stream.concat(all.stream(), Stream.of(new WriteOff(amount, reversals))).toList());
  }
}

package io.orderingengine.report;

import io.orderingengine.value.Money;

/**
 * The {@linkplain io.orderingengine.order.Checkout#addCharge charges on items}, such as tax, of a
 * day, a period or an order. An order counts exactly when it counts in the {@link Totals}.
 * Immutable.
 *
 * @param collected the charges of the orders that began to count, without those of the units that
 *     came back before the order was paid
 * @param refunded the charges of the units that were refunded after the order was paid, or
 *     cancelled with it
 * @param unallocated the money that the orders lost, or never received, and that names no item:
 *     refunds without {@linkplain io.orderingengine.order.ItemizedRefund#lines lines}, refunded
 *     fees and reductions, refunds in a provider's dashboard, chargebacks, waivers, and the unpaid
 *     rest of a written-off invoice. The engine cannot know how much of it is charges. Negative if
 *     such money comes back, or if a later refund or cancellation names its items
 */
public record Charges(Money collected, Money refunded, Money unallocated) {
  /** The charges of a day on which nothing happened. */
  public static final Charges ZERO = new Charges(Money.ZERO, Money.ZERO, Money.ZERO);

  /** Returns {@code collected - refunded}. */
  public Money net() {
    return collected.minus(refunded);
  }

  /** Returns the sums of these charges and {@code other}. */
  public Charges plus(Charges other) {
    return new Charges(
        collected.plus(other.collected),
        refunded.plus(other.refunded),
        unallocated.plus(other.unallocated));
  }
}

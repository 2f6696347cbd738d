package io.orderingengine.report;

import io.orderingengine.value.Money;

/**
 * The {@linkplain io.orderingengine.order.Checkout#addCharge charges on items}, such as tax, of a
 * day or a period. An order counts exactly when it counts in the {@link Totals}. Immutable.
 *
 * <ul>
 *   <li>A return refunds its units' charges, even if the shop keeps an amount. If a cancellation
 *       later pays out that amount, it is unallocated.
 *   <li>Returning the replacement of an exchange refunds the charges of the original units.
 *   <li>A reduction or a refunded fee is unallocated until a return or a cancellation deducts it.
 *   <li>If units come back after a plain refund, a dashboard refund or a chargeback, their charges
 *       are refunded. The part of their price that is not paid out again lowers the unallocated
 *       amount.
 *   <li>An unpaid or partly paid invoice does not count yet.
 *   <li>An order with a waiver counts all its charges as collected. The waived amount is
 *       unallocated on the day of payment.
 *   <li>A partly paid invoice that is written off counts all its charges as collected. The rest is
 *       unallocated, and a later payment lowers that amount. If the invoice is returned unpaid,
 *       both amounts are subtracted again.
 * </ul>
 *
 * @param collected the charges of the orders that began to count, without those of the units that
 *     came back before the order was paid
 * @param refunded the charges of the units that were refunded after the order was paid, or
 *     cancelled with it
 * @param unallocated the money that the orders lost, or never received, and that names no item:
 *     refunds without units, refunded fees and reductions, refunds in a provider's dashboard,
 *     chargebacks, waivers, and the unpaid rest of a written-off invoice. The engine cannot know
 *     how much of it is charges. Negative if such money comes back, or if a later refund or
 *     cancellation names its items
 */
public record Charges(Money collected, Money refunded, Money unallocated) {
  /** The charges of a day on which nothing happened. */
  public static final Charges ZERO = new Charges(Money.ZERO, Money.ZERO, Money.ZERO);

  /** Returns {@code collected - refunded}. */
  public Money remaining() {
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

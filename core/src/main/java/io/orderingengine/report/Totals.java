package io.orderingengine.report;

import io.orderingengine.value.Money;

/**
 * The sales and refunds of a day or a period. An order counts from the moment when it becomes paid.
 * An invoice that is written off counts with the money that it has received, as soon as there is
 * any. Returning an invoice unpaid takes back its sale on that day. Partial payments of an order
 * that expires, and duplicate or late payments, are neither sales nor refunds. Only chargebacks,
 * and other losses beyond what was received, also count for unpaid orders. Immutable.
 *
 * <p>Instalments count together, when the order becomes paid. A waiver lowers the sale, and an
 * exchange changes no total. What a written-off invoice has received counts on the day of the
 * write-off, and later money on its own day. A refund whose money a chargeback has already taken is
 * omitted; winning that dispute lowers {@code recovered}.
 *
 * @param orders the number of orders that began to count
 * @param sales what those orders cost: after discounts and returns before payment, and including
 *     charges and fees
 * @param discounts the discounts of those orders, including coupons
 * @param fees the order-level fees of those orders, each at most its order's sale
 * @param refunds the refunds and cancellations of paid orders, on the day when the money became
 *     owed, and the refunds that were made in a provider's dashboard. Negative if such a refund
 *     failed later, or if store credit that was refunded twice is collected. Store credit is a
 *     refund to the balance
 * @param chargebacks the chargebacks and other reversals of provider payments, minus reinstatements
 * @param recovered the part of the chargebacks that the shop did not lose, because the customer
 *     paid again or the money was owed anyway; negative after a reinstatement. Includes payments
 *     that replace a dashboard refund
 */
public record Totals(
    long orders,
    Amounts sales,
    Money discounts,
    Money fees,
    Amounts refunds,
    Money chargebacks,
    Amounts recovered) {
  /** The totals of a day on which nothing happened. */
  public static final Totals ZERO =
      new Totals(0, Amounts.ZERO, Money.ZERO, Money.ZERO, Amounts.ZERO, Money.ZERO, Amounts.ZERO);

  /** Returns the revenue, including tax: {@code sales - refunds - chargebacks + recovered}. */
  public Amounts revenue() {
    return sales.minus(refunds).minus(new Amounts(Money.ZERO, chargebacks)).plus(recovered);
  }

  /** Returns the sums of these totals and {@code other}. */
  public Totals plus(Totals other) {
    return new Totals(
        orders + other.orders,
        sales.plus(other.sales),
        discounts.plus(other.discounts),
        fees.plus(other.fees),
        refunds.plus(other.refunds),
        chargebacks.plus(other.chargebacks),
        recovered.plus(other.recovered));
  }
}

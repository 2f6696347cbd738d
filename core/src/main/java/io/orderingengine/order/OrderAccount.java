package io.orderingengine.order;

import io.orderingengine.value.Money;

/**
 * What an order has earned, and what is still due. The accounts of all orders add up to the totals
 * of {@code engine.reports()}, and follow their rules. Immutable.
 *
 * @param orderId the order
 * @param sales what the order cost when it became paid, or what a written-off invoice has received;
 *     otherwise zero
 * @param refunds the money of the sale that the customer got back, through refunds, a cancellation
 *     or the provider's dashboard
 * @param storeCredit the provider money that was {@linkplain Orders#asStoreCredit credited to the
 *     balance}, less what {@code refundStoreCredit} has taken back; a part of the refunds if the
 *     order was a sale
 * @param chargebacks the chargebacks and other reversals, minus reinstatements
 * @param recovered the part of the chargebacks that the shop did not lose
 * @param revenue {@code sales - refunds - chargebacks + recovered}, including tax
 * @param tax the tax in the revenue; zero if the order has no rates
 * @param collectedCharges the order's part of the {@linkplain Checkout#addCharge charges} that the
 *     reports count as collected
 * @param refundedCharges its part of those that they count as refunded
 * @param unallocated the money that the order has lost or never received, and that names no item
 * @param deducted what waivers and returns took off the price before it was paid; neither a sale
 *     nor a refund
 * @param waived the part of {@code deducted} for which no unit came back
 * @param amountDue the order's {@link Order#toPay}, whether or not it is written off
 * @param writtenOff the amount due if the shop no longer pursues it, and otherwise zero
 */
public record OrderAccount(
    OrderId orderId,
    Money sales,
    Money refunds,
    Money storeCredit,
    Money chargebacks,
    Money recovered,
    Money revenue,
    Money tax,
    Money collectedCharges,
    Money refundedCharges,
    Money unallocated,
    Money deducted,
    Money waived,
    Money amountDue,
    Money writtenOff) {
  /** Returns the amount due that the shop still pursues. */
  public Money outstanding() {
    return amountDue.minus(writtenOff);
  }
}

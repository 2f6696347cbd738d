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
 * @param net the revenue: {@code sales - refunds - chargebacks + recovered}
 * @param deducted what waivers and returns took off the price before it was paid; neither a sale
 *     nor a refund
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
    Money net,
    Money deducted,
    Money amountDue,
    Money writtenOff) {
  /** Returns the amount due that the shop still pursues. */
  public Money outstanding() {
    return amountDue.minus(writtenOff);
  }
}

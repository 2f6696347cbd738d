package io.orderingengine.internal.order.model;

import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.order.OrderStatus;

/**
 * What an order's ledger says about money that the shop has lost again. A paid order's shortfall
 * beyond these amounts comes from refunds outside the engine, which the customer does not owe.
 *
 * @param reversed the chargebacks, plus any amount that an imported order never received
 * @param refundedTwice see {@link PaymentLedger#refundedTwice}
 * @param count the number of reversals, including reinstated ones
 */
public record Chargebacks(long reversed, long refundedTwice, long count) {
  /** The value for an order that was never paid or has no shortfall, and has no reversals. */
  public static final Chargebacks NONE = new Chargebacks(Long.MAX_VALUE, 0, 0);

  static Chargebacks of(OrderFacts order, PaymentLedger ledger) {
    if (!order.lifecycle().wasPaid()) {
      return new Chargebacks(Long.MAX_VALUE, 0, ledger.reversals());
    }
    long neverReceived =
        order.status() == OrderStatus.PAID
            ? Math.max(0, order.money().providerPart() - ledger.received())
            : 0;
    return new Chargebacks(
        Math.addExact(ledger.chargedBack(), neverReceived),
        ledger.refundedTwice(),
        ledger.reversals());
  }

  /** Returns the most that can become due. */
  long maxDueAgain() {
    return Math.addExact(reversed, refundedTwice);
  }
}

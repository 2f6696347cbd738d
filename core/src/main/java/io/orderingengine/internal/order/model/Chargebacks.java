package io.orderingengine.internal.order.model;

import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.order.OrderStatus;

/**
 * What an order's ledger says about reversed payments.
 *
 * @param maxDueAgain the most that can become due on a paid order: its chargebacks, plus any amount
 *     that an imported order never received. A larger shortfall comes from refunds outside the
 *     engine, which the customer does not owe
 * @param count the number of reversals, including reinstated ones
 */
public record Chargebacks(long maxDueAgain, long count) {

  /** The value for an order that was never paid or has no shortfall, and has no reversals. */
  public static final Chargebacks NONE = new Chargebacks(Long.MAX_VALUE, 0);

  static Chargebacks of(OrderFacts order, PaymentLedger ledger) {
    if (!order.lifecycle().wasPaid()) {
      return new Chargebacks(Long.MAX_VALUE, ledger.reversals());
    }
    long neverReceived =
        order.status() == OrderStatus.PAID
            ? Math.max(0, order.money().providerPart() - ledger.received())
            : 0;
    return new Chargebacks(Math.addExact(ledger.chargedBack(), neverReceived), ledger.reversals());
  }
}

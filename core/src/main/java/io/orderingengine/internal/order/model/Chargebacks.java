package io.orderingengine.internal.order.model;

import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.order.OrderStatus;
import org.jspecify.annotations.Nullable;

/**
 * The money that the shop has lost after an order was paid. The customer owes at most that much
 * again. Any further shortfall comes from refunds that the shop made outside the engine.
 *
 * @param losses null if nothing limits the amount due: the order was never paid, or its ledger was
 *     not read
 * @param count the number of reversals, including reinstated ones
 */
public record Chargebacks(@Nullable Losses losses, long count) {
  /** The value before the ledger is read. It is exact for an order without a shortfall. */
  public static final Chargebacks UNREAD = new Chargebacks(null, 0);

  /**
   * The two kinds of loss.
   *
   * @param reversed the chargebacks and the corrections that have left money missing, plus any
   *     amount that an imported order never received
   * @param refundedTwice see {@link PaymentLedger#refundedTwice}
   */
  public record Losses(long reversed, long refundedTwice) {}

  static Chargebacks of(OrderFacts order, PaymentLedger ledger) {
    if (!order.lifecycle().wasPaid()) {
      return new Chargebacks(null, ledger.reversals());
    }
    boolean isPaid = order.status() == OrderStatus.PAID;
    long price = order.money().providerPart();
    long neverReceived = isPaid ? Math.max(0, price - ledger.received()) : 0;
    long reversed = ledger.chargedBack() - (isPaid ? ledger.harmlessCorrections(price) : 0);
    return new Chargebacks(
        new Losses(Math.addExact(reversed, neverReceived), ledger.refundedTwice(reversed)),
        ledger.reversals());
  }

  /** Returns {@code amount}, but at most the losses that the balance has not yet covered. */
  long limit(long amount, long covered) {
    return losses == null
        ? amount
        : Math.min(amount, Math.addExact(losses.reversed, losses.refundedTwice) - covered);
  }

  /** Returns false if the ledger shows that no payment is reversed. */
  boolean mayHaveReversed() {
    return losses == null || losses.reversed > 0;
  }
}

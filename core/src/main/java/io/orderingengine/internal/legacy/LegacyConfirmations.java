package io.orderingengine.internal.legacy;

import io.orderingengine.internal.PaymentConfirmations;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.order.OrderUpdate;
import io.orderingengine.internal.command.order.PaymentOperations;
import io.orderingengine.internal.gateway.OrderGateway;
import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.internal.order.model.SalesOrder;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.support.Require;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements the deprecated {@code confirmPayment} and {@code reportPayment} on the ledger.
 * Thread-safe.
 */
public record LegacyConfirmations(OrderGateway calls) implements PaymentConfirmations {
  @Override
  public Outcome<Order> report(OrderId orderId, String reference, Money amount) {
    Require.text("reference", reference, Require.TEXT);
    Require.notNegative("amount", Require.present("amount", amount).amount());
    if (!calls.tracking().isAlwaysOn()) {
      throw new IllegalStateException(
          "reportPayment needs an engine with repayments(true); payments().record works without it");
    }
    return run(
        orderId,
        "report payment",
        reference,
        update -> receive(update, reference, amount.amount()));
  }

  @Override
  public Outcome<Order> confirm(OrderId orderId, String reference, @Nullable Money amount) {
    Require.notNegative("amount", amount == null ? 0 : amount.amount());
    Require.text("reference", reference, Require.TEXT);
    return run(orderId, "confirm", reference, update -> confirm(update, reference, amount));
  }

  private Outcome<Order> run(
      OrderId orderId, String kind, String reference, Function<OrderUpdate, Decision<Order>> body) {
    return calls.run(
        orderId,
        PaymentOperations.onLedger(
            kind,
            reference,
            update ->
                update.otherOwner(reference) == null
                    ? body.apply(update)
                    : Decision.reject(new KeyReused(reference))));
  }

  private static Decision<Order> receive(OrderUpdate update, String reference, long total) {
    return update.decide(update.record(PaymentEvent.received(reference, Money.of(total))));
  }

  /**
   * Accepts a new payment only if it equals the amount due. Any other payment is permanently
   * refused and must be refunded.
   *
   * <p>If refund tracking is off and the order is unpaid, the refusal is not stored. The caller can
   * then confirm the payment again with the correct amount.
   */
  private static Decision<Order> confirm(
      OrderUpdate update, String reference, @Nullable Money amount) {
    SalesOrder order = update.order();
    OrderFacts facts = order.facts();
    PaymentLedger ledger = order.ledger();
    boolean isUnpaid = facts.status() == OrderStatus.PLACED;
    boolean isKnown = ledger.hasPayment(reference);
    long known = ledger.payment(reference).received();
    long due =
        isUnpaid
            ? facts.amountDue()
            : facts.lifecycle().wasPaidAtCheckout()
                ? 0
                : facts.money().payable() - facts.funding().chosenBalancePart();
    long paid = amount != null ? amount.amount() : known > 0 ? known : due;
    if (isKnown ? !ledger.payment(reference).isRefused() : isUnpaid && paid == due) {
      return receive(update, reference, paid);
    }
    Rejection reason =
        isUnpaid
            ? new WrongPaymentAmount(facts.id(), Money.of(due), Money.of(isKnown ? known : paid))
            : new NotPayable(
                facts.id(), facts.status(), Money.of(update.hidesToReturn() ? 0 : paid));
    if (paid <= known || (isUnpaid && !update.isTracked())) {
      return Decision.reject(reason);
    }
    ledger.refuse(reference, paid);
    return update.rejectAndSave(reason);
  }
}

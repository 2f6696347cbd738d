package io.orderingengine.internal.legacy;

import io.orderingengine.check.Require;
import io.orderingengine.internal.OrderCalls;
import io.orderingengine.internal.PaymentConfirmations;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.internal.command.order.OrderAggregate;
import io.orderingengine.internal.command.order.OrderFacts;
import io.orderingengine.internal.command.order.OrderOperation;
import io.orderingengine.internal.command.order.RefundTracking;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Rejection;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Records the payments of {@code confirmPayment} and {@code reportPayment}. Thread-safe. */
public record LegacyConfirmations(OrderCalls calls) implements PaymentConfirmations {
  @Override
  public Outcome<Order> report(OrderId orderId, String reference, Money amount) {
    Require.text("reference", reference, Require.TEXT);
    Require.notNegative("amount", Require.present("amount", amount).amount());
    if (calls.tracking() != RefundTracking.ON) {
      throw new IllegalStateException(
          "reportPayment needs an engine with repayments(true); payments().record works without it");
    }
    return run(
        orderId, "report payment", reference, order -> receive(order, reference, amount.amount()));
  }

  @Override
  public Outcome<Order> confirm(OrderId orderId, String reference, @Nullable Money amount) {
    Require.notNegative("amount", amount == null ? 0 : amount.amount());
    Require.text("reference", reference, Require.TEXT);
    return run(orderId, "confirm", reference, order -> confirm(order, reference, amount));
  }

  private Outcome<Order> run(
      OrderId orderId,
      String kind,
      String reference,
      Function<OrderAggregate, Decision<Order>> body) {
    return calls.run(
        orderId,
        OrderOperation.onLedger(
            kind,
            reference,
            order ->
                order.otherOwner(reference) == null
                    ? body.apply(order)
                    : Decision.reject(new KeyReused(reference))));
  }

  private static Decision<Order> receive(OrderAggregate order, String reference, long total) {
    order.eventsOf(reference).record(PaymentEvent.received(reference, Money.of(total)));
    return order.accept();
  }

  /**
   * Refuses any payment but the amount due for good, and owes its money from then on. Without
   * tracking, a wrong amount leaves no trace, so that the right one can still be confirmed.
   */
  private static Decision<Order> confirm(
      OrderAggregate order, String reference, @Nullable Money amount) {
    OrderFacts state = order.state();
    PaymentLedger ledger = order.ledger();
    boolean isUnpaid = state.status() == OrderStatus.PLACED;
    boolean isKnown = ledger.paymentIds().contains(reference);
    long known = ledger.received(reference);
    long due =
        isUnpaid
            ? state.amountDue()
            : state.wasPaidAtCheckout() ? 0 : state.payable() - state.chosenBalancePart();
    long paid = amount != null ? amount.amount() : known > 0 ? known : due;
    if (isKnown ? !ledger.isRefused(reference) : isUnpaid && paid == due) {
      return receive(order, reference, paid);
    }
    Rejection reason =
        isUnpaid
            ? new WrongPaymentAmount(order.id(), Money.of(due), Money.of(isKnown ? known : paid))
            : new NotPayable(
                order.id(), state.status(), Money.of(order.hidesToReturn() ? 0 : paid));
    if (paid <= known || (isUnpaid && !order.isTracked())) {
      return Decision.reject(reason);
    }
    return order.refuse(reference, paid, reason);
  }
}

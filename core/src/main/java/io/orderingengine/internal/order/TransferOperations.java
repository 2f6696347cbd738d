package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.order.mapper.CorrectionRows;
import io.orderingengine.internal.order.mapper.OrderPart;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.Transfers;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The {@link OrderOperation}s on an order's transfers. */
final class TransferOperations {
  private TransferOperations() {}

  static OrderOperation<Order> record(String reference, Money amount) {
    String first = Transfer.paymentIdOf(reference);
    return PaymentOperations.recording(
        List.of(first, reference),
        update -> {
          // A stored statement can have its lines as provider payments, under their bare ids.
          OutsidePaymentRow bare = update.context().find(Table.OUTSIDE_PAYMENTS.key(reference));
          if (bare != null && update.context().find(Table.OUTSIDE_PAYMENTS.key(first)) == null) {
            return Decision.reject(
                new PaymentOfAnotherOrder(reference, OrderId.of(bare.orderId())));
          }
          String id = paymentId(reference, amount, update);
          if (id == null) {
            return Decision.needsRows();
          }
          OrderId owner = update.otherOwner(id);
          return update.decide(
              owner == null
                  ? update.order().eventsOf(id).recordOnce(PaymentEvent.received(id, amount))
                  : new PaymentOfAnotherOrder(id, owner));
        });
  }

  /**
   * Returns the id of the reference's first use that has money, or that this call repeats, or else
   * of the next use. Returns null if it has asked for later reads.
   *
   * <p>No guard covers the skipped uses. A transfer at zero regains money only if the application
   * reports that it has arrived once more, such as by a reinstatement, which counts at any time.
   */
  private static @Nullable String paymentId(String reference, Money amount, OrderUpdate update) {
    OrderId orderId = update.order().facts().id();
    Predicate<Transfer> isSkipped =
        use ->
            !use.amount().isPositive()
                && !(use.orderId().equals(orderId) && use.recorded().equals(amount));
    String first = Transfer.paymentIdOf(reference);
    if (update.context().find(Table.OUTSIDE_PAYMENTS.key(first)) == null
        || Transfers.of(orderId, update.order().ledger()).stream()
            .anyMatch(own -> own.paymentId().equals(first) && !isSkipped.test(own))) {
      return first;
    }
    return update
        .context()
        .later()
        .lookUp(
            List.of("transfer", first),
            queries -> {
              long skipped =
                  Transfers.uses(reference, queries).stream().takeWhile(isSkipped).count();
              return Transfers.paymentId(reference, (int) skipped);
            },
            id -> RowKeys.builder().row(Table.OUTSIDE_PAYMENTS.key(id)).build());
  }

  static OrderOperation<Order> correct(String paymentId, long total) {
    return PaymentOperations.<Order>onLedger(
            "correct payment",
            null,
            update ->
                update.decide(update.order().correctPayment(paymentId, total, update.termStart())))
        .reading(OrderParts.of(OrderPart.CHANGES))
        .preparing(
            (order, context) -> {
              CorrectionRows.dateAfterLastChange(order, context);
              return true;
            });
  }
}

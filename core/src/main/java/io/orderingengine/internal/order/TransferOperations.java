package io.orderingengine.internal.order;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.internal.order.ledger.ProviderPayment;
import io.orderingengine.internal.order.mapper.CorrectionRows;
import io.orderingengine.internal.order.mapper.OrderPart;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.Transfers;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.Transfer;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The {@link OrderOperation}s on an order's transfers. */
final class TransferOperations {
  /** Leaves room in a payment id for the prefix, and for the number of a further use. */
  private static final int MAX_REFERENCE = 240;

  /** The kind of the keys that keep two concurrent calls from storing two spellings. */
  private static final String SPELLING = "transfer reference";

  private TransferOperations() {}

  static void requireValid(String reference, Money amount) {
    if (!Transfer.isTransactionId(Require.text("reference", reference, MAX_REFERENCE))) {
      throw new InvalidArgumentException(
          "reference", reference, "is a placeholder: give the transfer an id of its own");
    }
    Require.positive("amount", Require.present("amount", amount).amount());
  }

  /**
   * Returns the operation for a reference in its {@linkplain Transfers#spelling stored spelling}.
   */
  static OrderOperation<Order> record(String reference, Money amount) {
    String first = Transfer.paymentIdOf(reference);
    return PaymentOperations.recording(
        List.of(
            Table.OUTSIDE_PAYMENTS.key(first),
            Table.OUTSIDE_PAYMENTS.key(reference),
            claimOf(reference)),
        update ->
            update.context().find(Table.OUTSIDE_PAYMENTS.key(first)) == null
                ? recordFirstUse(reference, amount, update)
                : recordUse(reference, amount, update));
  }

  private static UniqueKey<CommandKeyRow> claimOf(String reference) {
    return Table.COMMAND_KEYS.key(0L, SPELLING, Transfers.fold(reference));
  }

  private static Decision<Order> recordFirstUse(
      String reference, Money amount, OrderUpdate update) {
    DecisionContext context = update.context();
    // A stored statement can have its lines as provider payments, under their bare ids.
    OutsidePaymentRow bare = context.find(Table.OUTSIDE_PAYMENTS.key(reference));
    if (bare != null) {
      return Decision.reject(new PaymentOfAnotherOrder(reference, OrderId.of(bare.orderId())));
    }
    if (context.find(claimOf(reference)) != null) {
      return Decision.outdated(); // another spelling was stored since the lookup
    }
    Decision<Order> decision = recordUse(reference, amount, update);
    long orderId = update.order().facts().id().value();
    var claim =
        new CommandKeyRow(0, SPELLING, Transfers.fold(reference), SPELLING, orderId, context.now());
    return decision.changes().isEmpty()
        ? decision
        : decision.withChanges(decision.changes().with(Table.COMMAND_KEYS, claim));
  }

  private static Decision<Order> recordUse(String reference, Money amount, OrderUpdate update) {
    String id = paymentId(reference, amount, update);
    if (id == null) {
      return Decision.needsRows();
    }
    OrderId owner = update.otherOwner(id);
    return update.decide(
        owner == null
            ? update.order().eventsOf(id).recordOnce(PaymentEvent.received(id, amount))
            : new PaymentOfAnotherOrder(id, owner));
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
                update.decide(
                    update
                        .order()
                        .correctPayment(
                            spelling(paymentId, update.order().ledger()),
                            total,
                            update.termStart())))
        .reading(OrderParts.of(OrderPart.CHANGES))
        .preparing(
            (order, context) -> {
              CorrectionRows.dateAfterLastChange(order, context);
              return true;
            });
  }

  private static String spelling(String paymentId, PaymentLedger ledger) {
    return ledger.hasPayment(paymentId) || !Transfer.isTransfer(paymentId)
        ? paymentId
        : ledger.payments().stream()
            .map(ProviderPayment::id)
            .filter(
                id ->
                    Transfer.isTransfer(id) && Transfers.fold(id).equals(Transfers.fold(paymentId)))
            .findAny()
            .orElse(paymentId);
  }
}

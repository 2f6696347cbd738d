package io.orderingengine.internal.command.order;

import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.check.RowEdit;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.ledger.LedgerPersistence;
import io.orderingengine.internal.command.ledger.ProviderRefund;
import io.orderingengine.order.OrderReason;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.OrderChangeRow;
import io.orderingengine.spi.OrderReasonRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes the result of an operation on an order: the changed rows, the new version, the events and
 * the change to the user's balance.
 */
final class OrderWriter {
  private final DecisionContext context;
  private final OrderAggregate aggregate;
  private final OrderFacts before;
  private final OrderFacts order;
  private final @Nullable String reason;

  /**
   * Creates a writer.
   *
   * @param reason the caller's explanation of the change, or null
   */
  OrderWriter(DecisionContext context, OrderAggregate aggregate, @Nullable String reason) {
    this.context = context;
    this.aggregate = aggregate;
    this.reason = reason;
    before = aggregate.factsBefore();
    order = aggregate.facts();
  }

  /**
   * Writes the changes, or rejects the command if the balance is insufficient or would overflow.
   * Every change to the order or its ledger increments the order's version.
   *
   * @param onSaved creates the decision from the updated rows
   */
  <T> Decision<T> save(LedgerPersistence.Change ledger, Function<OrderRows, Decision<T>> onSaved) {
    OrderRow row = before.rows().order();
    boolean isVisible =
        aggregate.change() != OrderChangeType.MONEY
            || ledger == LedgerPersistence.Change.EVENTS
            || order.differsFrom(before);
    if (!isVisible && ledger == LedgerPersistence.Change.NONE) {
      saveOpenPayments();
      return onSaved.apply(before.rows());
    }
    // An internal ledger change leaves modifiedAt unchanged, because applications read modifiedAt
    // as the cancellation time.
    OrderRow saved =
        isVisible
            ? emitEvents(row(row.version() + 1, later(row.modifiedAt())))
            : row(row.version() + 1, row.modifiedAt());
    context.update(Table.ORDERS, row, saved);
    saveChange();
    Rejection rejection = saveBalance();
    if (rejection != null) {
      return Decision.reject(rejection);
    }
    saveReason(saved.version());
    return onSaved.apply(new OrderRows(saved, order.units().items(), savePayment()));
  }

  private void saveOpenPayments() {
    if (order.lifecycle().openPayments() != before.lifecycle().openPayments()) {
      var row = new RowEdit<>(before.rows().order());
      row.set(OrderRow::openPayments)
          .to(NullableAmounts.nullIfZero(order.lifecycle().openPayments()));
      context.update(Table.ORDERS, before.rows().order(), row.build());
    }
  }

  private OrderRow row(long version, Instant modifiedAt) {
    RowEdit<OrderRow> row = order.toRow();
    row.set(OrderRow::openPayments)
        .to(NullableAmounts.nullIfZero(order.lifecycle().openPayments()));
    row.set(OrderRow::version).to(version);
    row.set(OrderRow::modifiedAt).to(modifiedAt);
    boolean isImplied = order.money().held() == order.money().impliedHeld() && isInOnePayment();
    if (isImplied) {
      row.set(OrderRow::outsideAmount).to(null);
    }
    boolean looksOpen =
        !isImplied || (order.status() == OrderStatus.PAID && order.units().shippedAt() == null);
    if (looksOpen && ClosedOrderMark.fits(order, isWrittenOff())) {
      row.set(OrderRow::openPayments).to(ClosedOrderMark.VALUE);
    }
    return row.build();
  }

  /**
   * Returns whether this change writes the amount due off, or leaves an earlier write-off valid.
   */
  private boolean isWrittenOff() {
    return aggregate.change() == OrderChangeType.WRITTEN_OFF
        || (ClosedOrderMark.isOn(before.rows().order())
            && aggregate.ledger().reversals() == order.reversals()
            && order.amountDue() <= before.amountDue());
  }

  /**
   * Returns whether the whole amount that the shop keeps from provider payments comes from one
   * payment: the payment that paid the order. Also returns true if the order was not paid through a
   * provider. If the result is false, the order row must store the kept amount, because engines on
   * schema version 5 would derive it incorrectly.
   */
  private boolean isInOnePayment() {
    return order.status() != OrderStatus.PAID
        || order.lifecycle().paymentId() == null
        || aggregate.ledger().payment(order.lifecycle().paymentId()).available()
            == order.money().held();
  }

  private record Event(EventType type, @Nullable EventSubtype subtype, long amount) {}

  /**
   * Emits the events of the change, and returns the order row at its final version. A change that
   * completes a payment or shipment emits several events, each with its own version.
   */
  private OrderRow emitEvents(OrderRow next) {
    OrderRow last = next;
    long version = next.version();
    for (Event event : events()) {
      last = version == next.version() ? next : row(version, next.modifiedAt());
      context.emit(event.type, event.subtype, last, event.amount);
      version++;
    }
    return last;
  }

  private List<Event> events() {
    OrderChangeType change = aggregate.change();
    boolean hasBecomePaid =
        order.status() == OrderStatus.PAID && before.status() == OrderStatus.PLACED;
    List<Event> events = new ArrayList<>();
    if (change.event != null && !(change == OrderChangeType.MONEY && hasBecomePaid)) {
      events.add(new Event(change.event, change.subtype, eventAmount(change)));
    }
    if (change.isRefund()
        && before.units().shippedAt() == null
        && order.units().shippedAt() != null) {
      events.add(new Event(EventType.ORDER_SHIPPED, null, order.pricing().price()));
    }
    if (isCancelledByRefund()) {
      events.add(new Event(EventType.ORDER_CANCELLED, null, order.pricing().price()));
    }
    if (hasBecomePaid) {
      events.add(new Event(EventType.ORDER_PAID, null, order.money().payable()));
    }
    return events;
  }

  private boolean isCancelledByRefund() {
    return aggregate.change().isRefund() && order.isUndone();
  }

  private long eventAmount(OrderChangeType change) {
    if (change == OrderChangeType.PARTLY_SHIPPED || change == OrderChangeType.SHIPMENT_VOIDED) {
      return aggregate.changedShipment().get(0).shipmentId();
    }
    if (change == OrderChangeType.EXCHANGED) {
      return order.units().exchanges().units() - before.units().exchanges().units();
    }
    if (change.isRefund()) {
      return aggregate.newlyRefunded();
    }
    return change.event == EventType.ORDER_MONEY_CHANGED
        ? order.amountDue()
        : order.pricing().price();
  }

  /**
   * Writes a history row for the change. Skips the row if the order's other rows already show the
   * change and when it happened.
   */
  private void saveChange() {
    boolean isLatest = context.now().isAfter(before.rows().order().modifiedAt());
    OrderChangeRow.Kind kind =
        switch (aggregate.change()) {
          case COUPON_CHANGED -> OrderChangeRow.Kind.COUPON_CHANGED;
          case COUPON_RETURNED -> OrderChangeRow.Kind.COUPON_RETURNED;
          case ACCEPTED -> isLatest ? null : OrderChangeRow.Kind.ACCEPTED;
          case SHIPPED ->
              isLatest || !aggregate.changedShipment().isEmpty()
                  ? null
                  : OrderChangeRow.Kind.SHIPPED;
          case CANCELLED, EXPIRED ->
              isLatest && order.paymentStatus() != before.rows().payment().status()
                  ? null
                  : OrderChangeRow.Kind.CANCELLED;
          case REFUNDED -> isCancelledByRefund() ? OrderChangeRow.Kind.CANCELLED : null;
          default -> null;
        };
    if (kind != null) {
      context.insert(
          Table.ORDER_CHANGES,
          new OrderChangeRow(
              context.nextId(),
              order.id(),
              kind,
              order.pricing().price() - before.pricing().price(),
              null,
              context.now()));
    }
    String note = aggregate.note();
    if (note != null) {
      context.insert(
          Table.ORDER_CHANGES,
          HistoryNotes.encode(context.nextId(), order.id(), note, context.now()));
    }
  }

  /**
   * Debits or credits the user's balance. If the order was paid from the balance, a return or a
   * cancellation writes a balance history entry even if the amount is zero.
   */
  private @Nullable Rejection saveBalance() {
    long taken = order.money().takenFromBalance() - before.money().takenFromBalance();
    boolean isRefund =
        order.status() != before.status()
            || order.units().unreturnedUnits() != before.units().unreturnedUnits();
    if (taken == 0 && !(isRefund && before.lifecycle().isPaidFromBalance())) {
      return null;
    }
    long user = order.rows().order().userId();
    BalanceRow balance = context.get(Table.BALANCES, user);
    if (balance.balance() < taken) {
      return new InsufficientBalance(UserId.of(user), Money.of(taken), Money.of(balance.balance()));
    }
    if (!OrderBalanceWriter.fits(balance, -taken)) {
      return new AmountOutOfRange("balance", Money.of(-taken));
    }
    var entries = new OrderBalanceWriter(balance, order.id(), context);
    if (taken > 0) {
      entries.debit(taken, order.pricing().issuedCouponId());
    } else {
      entries.credit(-taken);
    }
    return null;
  }

  /**
   * Raises the user's balance by each credit, or returns a rejection if the balance would overflow.
   *
   * @param refundId the refund that caused the credits, or null for a cancellation
   */
  @Nullable Rejection saveCredits(List<ProviderRefund> credits, @Nullable Long refundId) {
    for (ProviderRefund credit : credits) {
      BalanceRow balance = context.get(Table.BALANCES, order.rows().order().userId());
      if (!OrderBalanceWriter.fits(balance, credit.amount())) {
        return new AmountOutOfRange("balance", Money.of(credit.amount()));
      }
      new OrderBalanceWriter(balance, order.id(), context).grantStoreCredit(credit, refundId);
    }
    return null;
  }

  private void saveReason(long version) {
    if (reason != null) {
      OrderReason.Change kind = aggregate.change().reasonKind;
      context.insert(
          Table.ORDER_REASONS,
          new OrderReasonRow(context.nextId(), order.id(), version, kind, reason, context.now()));
    }
  }

  private PaymentRow savePayment() {
    PaymentRow row = before.rows().payment();
    // The totals find the day on which a refused invoice's sale is taken back by this row's time.
    boolean takesBackSale =
        before.status() == OrderStatus.PAID
            && order.status() == OrderStatus.CANCELLED
            && order.hasShippedUnits();
    if (!takesBackSale && order.toPaymentRow(row.modifiedAt()).equals(row)) {
      return row;
    }
    PaymentRow saved = order.toPaymentRow(later(row.modifiedAt()));
    context.update(Table.PAYMENTS, row, saved);
    return saved;
  }

  /** Inserts the row for the refund that the operation has granted. */
  RefundRow insertRefund(long id, long shortfallBefore) {
    long alreadyReturned =
        before.status() == OrderStatus.PAID
            ? Math.max(0, shortfallBefore - order.money().shortfall())
            : 0;
    long toBalance =
        order.lifecycle().paymentId() == null
            ? 0
            : order.money().balanceRefunds() - before.money().balanceRefunds();
    var row =
        new RefundRow(
            id,
            order.id(),
            aggregate.newlyRefunded(),
            context.now(),
            /* balanceAmount= */ NullableAmounts.nullIfZero(toBalance),
            /* deductedAmount= */ NullableAmounts.nullIfZero(
                order.money().deducted() - before.money().deducted()),
            /* releasedAmount= */ NullableAmounts.nullIfZero(
                before.money().settled() - order.money().settled()),
            /* returnedAmount= */ NullableAmounts.nullIfZero(alreadyReturned),
            /* units= */ before.units().unreturnedUnits() - order.units().unreturnedUnits());
    context.insert(Table.REFUNDS, row);
    return row;
  }

  private Instant later(Instant modifiedAt) {
    return modifiedAt.isAfter(context.now()) ? modifiedAt : context.now();
  }
}

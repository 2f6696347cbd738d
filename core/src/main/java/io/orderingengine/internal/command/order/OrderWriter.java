package io.orderingengine.internal.command.order;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.event.EventSubtype;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.Rejected;
import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.internal.command.ledger.RefundQueue;
import io.orderingengine.order.OrderReason.Change;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.OrderReasonRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Derives what follows from an operation on an order, and writes all changes. Used once.
 *
 * @param event the event of the operation, or null if it changes only money
 * @param reportedPayment the payment whose event was recorded, or null
 * @param isTracked whether the engine sends the refunds that become owed
 * @param reason the reason to store with a change, or null
 */
record OrderWriter(
    DecisionContext context,
    OrderFacts before,
    OrderFacts order,
    PaymentLedger ledger,
    @Nullable EventType event,
    @Nullable String reportedPayment,
    boolean isTracked,
    @Nullable String reason) {
  /**
   * Returns the rows after the operation. Each change of the order or its ledger is a new version.
   */
  OrderRows save() {
    return save(true);
  }

  /** Saves a refused payment. The command is rejected, so the order keeps its version if it can. */
  void saveRefusal() {
    context.guard(Table.ORDERS, before.rows.order());
    save(false);
  }

  private OrderRows save(boolean countsLedger) {
    markPaidIfCovered();
    settle();
    OrderRow row = before.rows.order();
    boolean hasMoneyChanged = ledger.hasChangedEntries() || order.differsFrom(before);
    boolean hasLedgerChanged = ledger.save();
    if (event == null && !hasMoneyChanged && !(hasLedgerChanged && countsLedger)) {
      return before.rows;
    }
    // Applications read the time of a cancellation from it, so a silent change does not move it.
    Instant modifiedAt =
        event == null && !hasMoneyChanged ? row.modifiedAt() : later(row.modifiedAt());
    OrderRow saved = emit(row(row.version() + 1, modifiedAt), hasMoneyChanged);
    context.update(Table.ORDERS, row, saved);
    saveBalance();
    if (reason != null) {
      context.insert(
          Table.ORDER_REASONS,
          new OrderReasonRow(
              context.nextId(), row.id(), saved.version(), change(), reason, context.now()));
    }
    return new OrderRows(saved, order.items, savePayment());
  }

  private Change change() {
    if (event == null) {
      return Change.PAYMENT;
    }
    return switch (event) {
      case ORDER_ACCEPTED -> Change.ACCEPTED;
      case ORDER_SHIPPED -> Change.SHIPPED;
      case ORDER_REFUNDED -> returnsCoupon() ? Change.COUPON_RETURNED : Change.REFUNDED;
      default -> Change.CANCELLED;
    };
  }

  private boolean returnsCoupon() {
    return before.couponId != null && order.couponId == null;
  }

  private OrderRow row(long version, Instant modifiedAt) {
    boolean isInOnePayment =
        order.status != OrderStatus.PAID
            || order.paymentId == null
            || ledger.available(order.paymentId) == order.held;
    return order.toRow(isInOnePayment, version, modifiedAt);
  }

  /**
   * Returns the last version: a return that leaves nothing due has two events, each with its own.
   */
  private OrderRow emit(OrderRow next, boolean hasMoneyChanged) {
    if (event != null) {
      long refunded = order.refunded() - before.refunded();
      context.emit(
          event,
          returnsCoupon() ? EventSubtype.COUPON_RETURNED : null,
          next,
          event == EventType.ORDER_REFUNDED ? refunded : order.price());
    }
    if (order.status == OrderStatus.PAID && before.status == OrderStatus.PLACED) {
      OrderRow paid = event == null ? next : row(next.version() + 1, next.modifiedAt());
      context.emit(EventType.ORDER_PAID, null, paid, order.payable());
      return paid;
    }
    if (event == null && hasMoneyChanged) {
      context.emit(EventType.ORDER_MONEY_CHANGED, null, next, order.amountDue());
    }
    return next;
  }

  private void markPaidIfCovered() {
    long part = order.providerPart();
    if (order.status == OrderStatus.PLACED && (part == 0 || ledger.held() >= part)) {
      boolean isReported = reportedPayment != null && !ledger.isRefused(reportedPayment);
      order.status = OrderStatus.PAID;
      order.paidAt = context.now();
      order.paymentId = part == 0 ? null : isReported ? reportedPayment : ledger.largest();
    }
  }

  /**
   * Gives back what the order holds in excess: first what the balance has settled, then provider
   * money.
   */
  private void settle() {
    long held = ledger.held();
    long excess =
        Math.max(0, Math.addExact(Math.subtractExact(held, order.entitled()), order.settled));
    long owed = Math.max(0, excess - order.settled);
    order.settled -= excess - owed;
    order.held = held - owed;
    RepaymentReason cause =
        event == EventType.ORDER_REFUNDED
            ? RepaymentReason.REFUND
            : order.status == OrderStatus.CANCELLED && !ledger.hasReceivedMore()
                ? RepaymentReason.CANCELLATION
                : RepaymentReason.UNUSABLE_PAYMENT;
    // No result tells an application to send back a partial payment, so it is always tracked.
    boolean isPartial = order.paymentId == null && before.held > 0;
    String preferred = ledger.hasReceivedMore() ? reportedPayment : null;
    new RefundQueue(ledger).settle(owed, preferred, cause, isTracked || isPartial);
  }

  /**
   * Refunds and cancellations of an order that the balance has paid leave an entry even for zero.
   */
  private void saveBalance() {
    long taken = order.takenFromBalance() - before.takenFromBalance();
    boolean isRefund = order.status != before.status || !order.items.equals(before.items);
    if (taken == 0 && !(isRefund && before.isPaidFromBalance())) {
      return;
    }
    long user = order.rows.order().userId();
    BalanceRow balance = context.get(Table.BALANCES, user);
    if (balance.balance() < taken) {
      throw new Rejected(
          new InsufficientBalance(UserId.of(user), Money.of(taken), Money.of(balance.balance())));
    }
    if (!fits(balance, -taken)) {
      throw new Rejected(new AmountOutOfRange("balance", Money.of(-taken)));
    }
    BalanceEntryType type = taken > 0 ? BalanceEntryType.USE : BalanceEntryType.REFUND;
    context.update(Table.BALANCES, balance, balance.plus(-taken, context.now()));
    context.insert(
        Table.BALANCE_HISTORIES,
        new BalanceHistoryRow(
            context.nextId(),
            balance.id(),
            taken > 0 ? order.couponId : null,
            -taken,
            type,
            context.now(),
            order.id(),
            null));
  }

  static boolean fits(BalanceRow balance, long more) {
    return more <= Long.MAX_VALUE - balance.balance();
  }

  private PaymentRow savePayment() {
    PaymentRow row = before.rows.payment();
    if (order.toPaymentRow(row.modifiedAt()).equals(row)) {
      return row;
    }
    PaymentRow saved = order.toPaymentRow(later(row.modifiedAt()));
    context.update(Table.PAYMENTS, row, saved);
    return saved;
  }

  private Instant later(Instant modifiedAt) {
    return modifiedAt.isAfter(context.now()) ? modifiedAt : context.now();
  }
}

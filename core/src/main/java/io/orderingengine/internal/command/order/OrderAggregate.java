package io.orderingengine.internal.command.order;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.internal.command.Rejected;
import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.internal.command.ledger.ProviderEvents;
import io.orderingengine.internal.command.ledger.RefundQueue;
import io.orderingengine.order.AlreadyAccepted;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.NotCancellable;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.NotReturned;
import io.orderingengine.order.NotShippable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.order.TooMuchRefunded;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An existing order with its payment ledger, while a decision changes it. An operation changes only
 * facts, or throws {@link Rejected}. {@link #save} derives everything else from them: whether the
 * order is paid, the refund owed, the change of the balance, the version and the event. Used by one
 * thread.
 */
public final class OrderAggregate {
  private final DecisionContext context;
  private final RefundTracking tracking;
  private final OrderState before;
  private final OrderState order;
  private final PaymentLedger ledger;
  private boolean isShopTracked;

  /** The event of the operation, or null if it changes only money. */
  private @Nullable EventType event;

  /** The payment whose event is being recorded, or null. */
  private @Nullable String reportedPayment;

  OrderAggregate(KnownOrder known, RefundTracking tracking, DecisionContext context) {
    this.context = context;
    this.tracking = tracking;
    OrderRows rows = known.current(context);
    before = new OrderState(rows);
    order = new OrderState(rows);
    List<RepaymentRow> repayments =
        known.repayments().stream().map(row -> context.get(Table.REPAYMENTS, row.id())).toList();
    ledger = new PaymentLedger(context, rows, known.payments(), repayments);
    isShopTracked =
        known.hasLedger() && context.find(Table.SETTINGS, SettingRow.REFUND_TRACKING) != null;
    if (order.paymentId != null && known.payments().isEmpty()) {
      ledger.assume(order.paymentId, order.held); // rows that another program has written
    }
  }

  public OrderState state() {
    return order;
  }

  public PaymentLedger ledger() {
    return ledger;
  }

  public DecisionContext context() {
    return context;
  }

  public OrderId id() {
    return OrderId.of(order.id());
  }

  public boolean isTracked() {
    return tracking == RefundTracking.ON || hidesToReturn();
  }

  /** Returns whether the engine sends refunds that this application may expect to send itself. */
  public boolean hidesToReturn() {
    return tracking == RefundTracking.AS_STORED && isShopTracked;
  }

  /** Turns on refund tracking for the shop. */
  public void startTracking() {
    if (!isShopTracked) {
      context.insert(Table.SETTINGS, RefundTracking.setting(context.now()));
      isShopTracked = true;
    }
  }

  /** Returns the ledger's events, to record one of this payment. */
  public ProviderEvents eventsOf(String paymentId) {
    reportedPayment = paymentId;
    return new ProviderEvents(ledger);
  }

  /**
   * Returns the other order that has this payment, or null. The command must name the payment's
   * key.
   */
  public @Nullable OrderId otherOwner(String paymentId) {
    OutsidePaymentRow row = context.find(Table.OUTSIDE_PAYMENTS.key(paymentId));
    return row == null || row.orderId() == order.id() || ledger.paymentIds().contains(paymentId)
        ? null
        : OrderId.of(row.orderId());
  }

  /**
   * Pays from the balance.
   *
   * @param part the balance's part, in place of what it has paid so far; or null to pay all
   */
  void payFromBalance(@Nullable Money part) {
    long due = order.amountDue();
    if (order.status == OrderStatus.PAID && due > 0) {
      if (part != null && part.amount() < due) {
        throw new Rejected(new WrongPaymentAmount(id(), Money.of(due), part));
      }
      order.settled += due;
    } else if (order.status == OrderStatus.PLACED && !isExpired()) {
      order.balancePart =
          part == null
              ? order.payable()
              : Math.min(part.amount(), order.payable() - Math.max(0, order.held));
      if (order.acceptedAt != null && order.balancePart < before.balancePart) {
        throw new Rejected(new AlreadyAccepted(id(), Money.of(before.balancePart)));
      }
    } else if (part == null
        || order.status != OrderStatus.PAID
        || part.amount() < order.balancePart) {
      throw new Rejected(new NotPayable(id(), order.status));
    }
  }

  boolean isExpired() {
    return order.status == OrderStatus.PLACED && FromRows.isOver(order.expiresAt(), context.now());
  }

  void acceptUnpaid() {
    if (order.status == OrderStatus.CANCELLED) {
      throw new Rejected(new NotPayable(id(), order.status));
    }
    if (order.status == OrderStatus.PLACED && order.acceptedAt == null) {
      order.acceptedAt = context.now();
      event = EventType.ORDER_ACCEPTED;
    }
  }

  private boolean isAcceptedUnpaid() {
    return order.status == OrderStatus.PLACED && order.acceptedAt != null;
  }

  /** Ships the order. One whose money was refunded can be shipped too, as a gift. */
  void ship() {
    if (order.shippedAt == null) {
      boolean isPaid = order.status == OrderStatus.PAID && order.amountDue() == 0;
      if (!(isPaid || isAcceptedUnpaid()) || order.unreturnedUnits() == 0) {
        throw new Rejected(new NotShippable(id(), order.status));
      }
      order.shippedAt = context.now();
      event = EventType.ORDER_SHIPPED;
    }
  }

  /** Cancels the order, and gives back its units and its coupon. */
  void cancel(boolean evenIfPaid, boolean evenIfShipped, EventType type) {
    if (order.status == OrderStatus.CANCELLED
        || (order.status == OrderStatus.PAID && !evenIfPaid)) {
      throw new Rejected(new NotCancellable(id(), order.status));
    }
    if (order.shippedAt != null && !evenIfShipped) {
      throw new Rejected(new AlreadyShipped(id(), order.shippedAt));
    }
    ReturnedUnits.releaseAll(order.items, context);
    releaseCoupon();
    order.status = OrderStatus.CANCELLED;
    event = type;
  }

  /**
   * Gives back the coupon of a shipped order whose units were all returned. The customer may spend
   * it again at once, so the order forgets it: a repeated call must not release it from the next
   * order.
   */
  void returnCoupon() {
    if (order.shippedAt == null || order.unreturnedUnits() > 0) {
      throw new Rejected(new NotReturned(id(), order.shippedAt, order.unreturnedUnits()));
    }
    if (order.couponId != null && order.status != OrderStatus.CANCELLED) {
      releaseCoupon();
      order.couponId = null;
      event = EventType.ORDER_REFUNDED;
    }
  }

  private void releaseCoupon() {
    if (order.couponId != null) {
      IssuedCouponRow coupon = context.get(Table.ISSUED_COUPONS, order.couponId);
      context.update(Table.ISSUED_COUPONS, coupon, coupon.with(IssuedCouponStatus.ISSUED, null));
    }
  }

  Decision<Refund> refund(ReturnedUnits units) {
    requireRefundable();
    order.items = units.takeBack(id(), order.items, context);
    order.kept += Math.min(units.kept(before.items), order.refunded() - before.refunded());
    return acceptRefund();
  }

  /** Refunds an amount. What the shop has kept of returned units goes back first. */
  Decision<Refund> refund(Money amount) {
    requireRefundable();
    long left = order.price() - order.refunded();
    if (amount.amount() > left) {
      throw new Rejected(new TooMuchRefunded(id(), amount, Money.of(left)));
    }
    long fromKept = Math.min(order.kept, amount.amount());
    order.kept -= fromKept;
    order.otherRefunds += amount.amount() - fromKept;
    return acceptRefund();
  }

  private void requireRefundable() {
    if (order.status != OrderStatus.PAID && !isAcceptedUnpaid()) {
      throw new Rejected(new NotRefundable(id(), order.status));
    }
  }

  private Decision<Refund> acceptRefund() {
    long amount = order.refunded() - before.refunded();
    long deducted = order.status == OrderStatus.PLACED ? Math.min(amount, order.providerPart()) : 0;
    order.deducted += deducted;
    event = EventType.ORDER_REFUNDED;
    long id = context.nextId();
    PaymentRow payment = save().payment();
    long toBalance = order.paymentId == null ? 0 : order.balanceRefunds() - before.balanceRefunds();
    var row =
        new RefundRow(
            id,
            order.id(),
            amount,
            context.now(),
            OrderState.nullIfZero(toBalance),
            OrderState.nullIfZero(deducted),
            OrderState.nullIfZero(before.settled - order.settled));
    context.insert(Table.REFUNDS, row);
    return context.accept(OrderViews.refund(row, payment, hidesToReturn()), id);
  }

  /** Saves the order, and accepts the command with it. */
  public Decision<Order> accept() {
    return context.accept(OrderViews.order(new OrderState(save()), hidesToReturn()), order.id());
  }

  /** Saves the order, and accepts the command with another result. */
  public <T> Decision<T> accept(T result) {
    save();
    return context.accept(result, order.id());
  }

  /** Derives what follows from the operation, and writes what has changed. Call it once. */
  public OrderRows save() {
    markPaidIfCovered();
    settle();
    boolean hasNewEvents = ledger.hasChangedEntries();
    boolean hasLedgerChanged = ledger.save();
    OrderRow row = before.rows.order();
    boolean isInOnePayment =
        order.status != OrderStatus.PAID
            || order.paymentId == null
            || ledger.available(order.paymentId) == order.held;
    boolean hasRowChanged =
        !order.toRow(isInOnePayment, row.version(), row.modifiedAt()).equals(row);
    if (event == null && !hasRowChanged && !hasLedgerChanged) {
      return before.rows;
    }
    OrderRow saved = order.toRow(isInOnePayment, row.version() + 1, later(row.modifiedAt()));
    if (event != null) {
      long refunded = order.refunded() - before.refunded();
      context.emit(event, saved, event == EventType.ORDER_REFUNDED ? refunded : order.price());
    }
    if (order.status == OrderStatus.PAID && before.status == OrderStatus.PLACED) {
      // A return that leaves nothing due has two events, and each has a version of its own.
      saved =
          order.toRow(
              isInOnePayment, saved.version() + (event == null ? 0 : 1), saved.modifiedAt());
      context.emit(EventType.ORDER_PAID, saved, order.payable());
    } else if (event == null && (hasRowChanged || hasNewEvents)) {
      context.emit(EventType.ORDER_MONEY_CHANGED, saved, order.amountDue());
    }
    context.update(Table.ORDERS, row, saved);
    saveBalance();
    return new OrderRows(saved, order.items, savePayment());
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
    RepaymentReason reason =
        event == EventType.ORDER_REFUNDED
            ? RepaymentReason.REFUND
            : order.status == OrderStatus.CANCELLED && !ledger.hasReceivedMore()
                ? RepaymentReason.CANCELLATION
                : RepaymentReason.UNUSABLE_PAYMENT;
    new RefundQueue(ledger)
        .settle(owed, ledger.hasReceivedMore() ? reportedPayment : null, reason, isTracked());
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
            order.id()));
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

package io.orderingengine.internal.command.order;

import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.internal.command.Rejected;
import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.internal.command.ledger.ProviderEvents;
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
import io.orderingengine.order.TooMuchRefunded;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An existing order with its payment ledger, while a decision changes it. An operation changes only
 * facts, or throws {@link Rejected}. {@link OrderWriter} derives everything else from them: whether
 * the order is paid, the refund owed, the change of the balance, the version and the event. Used by
 * one thread.
 */
public final class OrderAggregate {
  private final DecisionContext context;
  private final RefundTracking tracking;
  private final ChangeOptions options;
  private final OrderFacts before;
  private final OrderFacts order;
  private final PaymentLedger ledger;
  private boolean isShopTracked;

  /** The event of the operation, or null if it changes only money. */
  private @Nullable EventType event;

  /** The payment whose event is being recorded, or null. */
  private @Nullable String reportedPayment;

  OrderAggregate(
      KnownOrder known, RefundTracking tracking, ChangeOptions options, DecisionContext context) {
    this.options = options;
    this.context = context;
    this.tracking = tracking;
    OrderRows rows = known.current(context);
    before = new OrderFacts(rows);
    order = new OrderFacts(rows);
    List<RepaymentRow> repayments =
        known.repayments().stream().map(row -> context.get(Table.REPAYMENTS, row.id())).toList();
    ledger = new PaymentLedger(context, rows, known.payments(), repayments);
    isShopTracked =
        known.hasLedger() && context.find(Table.SETTINGS, SettingRow.REFUND_TRACKING) != null;
    if (order.paymentId != null
        && rows.order().outsideAmount() == null
        && known.payments().size() < 2) {
      ledger.assume(order.paymentId, order.providerPart(), order.held);
    }
  }

  public OrderFacts state() {
    return order;
  }

  public PaymentLedger ledger() {
    return ledger;
  }

  public Instant now() {
    return context.now();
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
    ReturnedUnits.releaseAll(order, options, context);
    releaseCoupon();
    order.status = OrderStatus.CANCELLED;
    order.isExpired = type == EventType.ORDER_EXPIRED;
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
    order.items = units.takeBack(order, context);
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
    long due = Math.min(before.amountDue(), before.providerPart());
    long deducted = order.status == OrderStatus.PLACED ? Math.min(amount, due) : 0;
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
            OrderFacts.nullIfZero(toBalance),
            OrderFacts.nullIfZero(deducted),
            OrderFacts.nullIfZero(before.settled - order.settled));
    context.insert(Table.REFUNDS, row);
    return context.accept(OrderViews.refund(row, payment, hidesToReturn()), id);
  }

  /** Saves the order, and accepts the command with it. */
  public Decision<Order> accept() {
    return context.accept(OrderViews.order(new OrderFacts(save()), hidesToReturn()), order.id());
  }

  /** Saves the order, and accepts the command with another result. */
  public <T> Decision<T> accept(T result) {
    save();
    return context.accept(result, order.id());
  }

  /** Records money that does not count towards the order, and rejects the command. */
  public Decision<Order> refuse(String paymentId, long total, Rejection reason) {
    ledger.receive(paymentId, total, true);
    writer().saveRefusal();
    return context.rejectAndWrite(reason);
  }

  /** Writes what the operation has changed. Call it once. */
  OrderRows save() {
    return writer().save();
  }

  private OrderWriter writer() {
    return new OrderWriter(
        context, before, order, ledger, event, reportedPayment, isTracked(), options.reason());
  }
}

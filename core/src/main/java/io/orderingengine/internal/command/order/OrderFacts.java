package io.orderingengine.internal.command.order;

import io.orderingengine.check.RowEdit;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.ledger.PaymentLedger;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of an order with null columns replaced by defaults, and the amounts derived from that
 * state. Only {@link OrderAggregate} operations and {@link OrderSettlement} modify it.
 *
 * <pre>
 * price - deducted    = balance part + provider part
 * refunded - deducted = balance refunds + provider refunds
 * shortfall           = provider part - provider refunds - held - settled
 * amount due          = shortfall, but at most maxDueAgain - settled once the order was paid
 * </pre>
 *
 * <p>Refunds go to the provider first and then to the balance, or to both proportionally. The split
 * is applied to the running total of all refunds, so any sequence of refunds adds up to exactly
 * what was paid.
 */
public final class OrderFacts {
  final OrderRows rows;
  OrderStatus status;
  boolean isExpired;
  List<OrderItemRow> items;
  @Nullable Long issuedCouponId;
  @Nullable Long couponId;
  @Nullable Instant deadline;
  @Nullable Instant acceptedAt;
  @Nullable Instant shippedAt;
  @Nullable Instant paidAt;

  /** The id of the provider payment that paid the order, or null. */
  @Nullable String paymentId;

  long openPayments;
  long price;
  long discount;
  @Nullable Long ownDiscount;
  long balancePart;

  /** The sum of the money-only refunds, for which the customer returned no units. */
  long otherRefunds;

  /** The amount that the shop has withheld from the refunds for returned units. */
  long withheld;

  /** The sum of the refunds that reduced the amount due before the order was paid. */
  long deducted;

  /** The amount paid from the balance to cover chargebacks. */
  long settled;

  /**
   * The net amount from provider payments that the shop keeps after sending all pending refunds.
   */
  long held;

  /**
   * The maximum amount that can become due on a paid order: its chargebacks, plus any amount that
   * an imported order never received. A larger shortfall comes from refunds made outside the
   * engine, which the customer does not owe.
   */
  long maxDueAgain = Long.MAX_VALUE;

  /** The number of reversals before the current command, or 0 if the ledger was not read. */
  long reversals;

  /** Returns the facts of a stored order. Reads the ledger only if the amount due depends on it. */
  public static OrderFacts read(OrderRows rows, StoreQueries queries) {
    var facts = OrderFacts.estimate(rows);
    return facts.needsLedger() ? PrefetchedOrder.of(rows, true, queries).facts() : facts;
  }

  /** Returns the facts of several stored orders, reading the required ledgers in one batch. */
  public static List<OrderFacts> read(List<OrderRows> orders, StoreQueries queries) {
    List<OrderFacts> plain = orders.stream().map(OrderFacts::estimate).toList();
    List<OrderRows> unsure =
        plain.stream().filter(OrderFacts::needsLedger).map(OrderFacts::rows).toList();
    Map<Long, OrderFacts> exact =
        PrefetchedOrder.withLedgers(unsure, queries).stream()
            .map(PrefetchedOrder::facts)
            .collect(Collectors.toMap(OrderFacts::id, facts -> facts));
    return plain.stream().map(facts -> exact.getOrDefault(facts.id(), facts)).toList();
  }

  private boolean needsLedger() {
    return (wasPaid() || status == OrderStatus.CANCELLED) && shortfall() > 0;
  }

  OrderFacts(OrderRows rows, PaymentLedger ledger) {
    this(rows);
    reversals = ledger.reversals();
    updateMaxDueAgain(ledger);
  }

  /**
   * Returns the facts without reading the payment ledger. The whole {@code shortfall()} counts as
   * due, so the state and the amount due are inexact.
   */
  public static OrderFacts estimate(OrderRows rows) {
    return new OrderFacts(rows);
  }

  private OrderFacts(OrderRows rows) {
    OrderRow row = rows.order();
    this.rows = rows;
    status = row.status();
    isExpired = row.isExpired();
    items = rows.items();
    issuedCouponId = row.issuedCouponId();
    couponId = row.couponId();
    deadline = row.expiresAt();
    openPayments = zeroIfNull(row.openPayments());
    price = row.paymentAmount();
    discount = row.discountAmount();
    ownDiscount = row.ownDiscount();
    acceptedAt = row.acceptedAt();
    shippedAt = row.shippedAt();
    paidAt = rows.payment().paidAt();
    paymentId = rows.payment().reference();
    otherRefunds = zeroIfNull(row.otherRefunds());
    withheld = zeroIfNull(row.keptAmount());
    deducted = zeroIfNull(row.deductedAmount());
    settled = zeroIfNull(row.settledAmount());
    balancePart = isPaidFromBalance() ? payable() : chosenBalancePart();
    held = row.outsideAmount() == null ? impliedHeld() : row.outsideAmount();
  }

  void updateMaxDueAgain(PaymentLedger ledger) {
    if (wasPaid()) {
      long neverReceived =
          status == OrderStatus.PAID ? Math.max(0, providerPart() - ledger.received()) : 0;
      maxDueAgain = Math.addExact(ledger.chargedBack(), neverReceived);
    }
  }

  private boolean wasPaid() {
    return status == OrderStatus.PAID || paidAt != null;
  }

  public OrderRows rows() {
    return rows;
  }

  static long zeroIfNull(@Nullable Long amount) {
    return amount == null ? 0 : amount;
  }

  static @Nullable Long nullIfZero(long amount) {
    return amount == 0 ? null : amount;
  }

  public long id() {
    return rows.order().id();
  }

  public OrderStatus status() {
    return status;
  }

  public long held() {
    return held;
  }

  public long deducted() {
    return deducted;
  }

  /** Returns the payment deadline, or null if there is none or the order was accepted unpaid. */
  @Nullable Instant expiresAt() {
    return acceptedAt == null ? deadline : null;
  }

  /** Returns whether the order is paid, or was accepted unpaid. */
  boolean isConfirmed() {
    return status == OrderStatus.PAID || isAcceptedUnpaid();
  }

  boolean isShippedUnpaid() {
    return status == OrderStatus.PLACED && shippedAt != null;
  }

  boolean isAcceptedUnpaid() {
    return status == OrderStatus.PLACED && acceptedAt != null;
  }

  /**
   * Returns whether refunds have removed all units and the whole price of an order that was never
   * paid, and that no provider payment covers in part.
   */
  public boolean isUndone() {
    return !wasPaid() && unreturnedUnits() == 0 && refunded() == price && providerPart() == 0;
  }

  /**
   * Returns whether the shop waived the whole price before the order was paid or shipped. The
   * stored payment status keeps that decision, so an order that was stored as refunded stays so.
   */
  private boolean isWaived() {
    PaymentStatus stored = rows.payment().status();
    return payable() == 0
        && otherRefunds > 0
        && (stored == PaymentStatus.PENDING ? shippedAt == null : stored != PaymentStatus.REFUNDED);
  }

  /** Returns whether the order is unpaid and has a payment deadline. */
  boolean awaitsPayment() {
    return status == OrderStatus.PLACED && expiresAt() != null;
  }

  boolean isDueAgain() {
    return status == OrderStatus.PAID && amountDue() > 0;
  }

  public boolean wasPaidAtCheckout() {
    return status != OrderStatus.PLACED && rows.order().expiresAt() == null;
  }

  boolean isPaidFromBalance() {
    return paymentId == null && (paidAt != null || status == OrderStatus.PAID);
  }

  /**
   * Returns the part of the price that the customer chose to pay from the balance, before the order
   * was paid.
   */
  public long chosenBalancePart() {
    Long chosen = rows.order().chosenBalanceAmount();
    return chosen == null ? zeroIfNull(rows.order().balanceAmount()) : chosen;
  }

  public long payable() {
    return price - deducted;
  }

  public long balancePart() {
    return balancePart;
  }

  public long providerPart() {
    return payable() - balancePart;
  }

  long valueOfReturnedUnits() {
    long sum = 0;
    for (OrderItemRow item : items) {
      sum += item.refundFor(item.refunded());
    }
    return sum;
  }

  /** Replaces an item in these facts and writes the update to {@code context}. */
  void replace(OrderItemRow item, OrderItemRow after, DecisionContext context) {
    context.update(Table.ORDER_ITEMS, item, after);
    items = items.stream().map(each -> each.id() == item.id() ? after : each).toList();
  }

  long unitsToShip() {
    return status == OrderStatus.CANCELLED
        ? 0
        : items.stream().mapToLong(item -> item.unitsToShip(shippedAt)).sum();
  }

  /**
   * Returns whether units are still reserved although all money was refunded, or although refunds
   * outside the engine have emptied the provider payments.
   */
  public boolean isRefundedButUnshipped() {
    return status == OrderStatus.PAID
        && unitsToShip() > 0
        && !isDueAgain()
        && (isRefundedInFull() || (held <= 0 && shortfall() > 0));
  }

  long unreturnedUnits() {
    long sum = 0;
    for (OrderItemRow item : items) {
      sum += ItemReturns.unrefundedUnits(item);
    }
    return sum;
  }

  /**
   * Returns the total amount refunded. This is the sum of all refunds, capped at the price, minus
   * the amount that the shop withheld from refunds for returned units.
   */
  public long refunded() {
    return otherRefunds + Math.min(price - otherRefunds, valueOfReturnedUnits()) - withheld;
  }

  long providerRefunds() {
    return providerShareOf(refunded() - deducted);
  }

  /**
   * Returns the part of {@code refunds} that goes to the user's balance.
   *
   * @param refunds the total of all refunds of a paid order
   */
  public long balanceShareOf(long refunds) {
    return refunds - providerShareOf(refunds);
  }

  private long providerShareOf(long refunds) {
    return rows.order().isShared() && refunds > 0
        ? BigInteger.valueOf(refunds)
            .multiply(BigInteger.valueOf(providerPart()))
            .divide(BigInteger.valueOf(payable()))
            .longValueExact()
        : Math.min(refunds, providerPart());
  }

  public long balanceRefunds() {
    return refunded() - deducted - providerRefunds();
  }

  /** Returns the amount from provider payments that the shop is entitled to keep. */
  public long entitled() {
    return status == OrderStatus.CANCELLED ? 0 : providerPart() - providerRefunds();
  }

  /**
   * Returns the part of the {@link #entitled} amount that is not covered. Provider payments count
   * as cover, and so does money paid from the balance after a chargeback.
   */
  long shortfall() {
    return shortfallWith(held);
  }

  long shortfallWith(long providerPayments) {
    return Math.max(0, Math.subtractExact(entitled() - settled, providerPayments));
  }

  public long amountDue() {
    return Math.max(0, Math.min(shortfall(), maxDueAgain - settled));
  }

  /** Returns the net amount paid from the user's balance, after refunds. */
  public long takenFromBalance() {
    return (status == OrderStatus.CANCELLED ? 0 : balancePart - balanceRefunds()) + settled;
  }

  /** Returns the default for {@link #held} when the order row does not store it. */
  long impliedHeld() {
    return status == OrderStatus.PAID ? entitled() : 0;
  }

  public OrderState state() {
    return isDueAgain() ? OrderState.PAYMENT_REVERSED : stateIfNothingIsDue();
  }

  /** Returns the order's state, ignoring chargebacks. */
  public OrderState stateIfNothingIsDue() {
    return switch (status) {
      case PLACED -> unpaidState();
      case PAID -> paidState();
      case CANCELLED -> isExpired ? OrderState.EXPIRED : OrderState.CANCELLED;
    };
  }

  private OrderState unpaidState() {
    if (shippedAt != null) {
      return OrderState.SHIPPED_UNPAID;
    }
    return expiresAt() == null && !isRefundedInFull()
        ? OrderState.AWAITING_SHIPMENT
        : OrderState.AWAITING_PAYMENT;
  }

  private OrderState paidState() {
    if (isRefundedInFull()) {
      return OrderState.REFUNDED;
    }
    return shippedAt == null ? OrderState.AWAITING_SHIPMENT : OrderState.SHIPPED;
  }

  /** Returns whether all units or all money were refunded, in the engine or outside it. */
  private boolean isRefundedInFull() {
    boolean holdsNothing = status == OrderStatus.PAID && held <= -takenFromBalance();
    return unreturnedUnits() == 0
        || (price > 0 && !isWaived() && (refunded() == price || holdsNothing));
  }

  public PaymentStatus paymentStatus() {
    if (status != OrderStatus.PAID) {
      PaymentStatus cancelled = paidAt == null ? PaymentStatus.CANCELLED : PaymentStatus.REFUNDED;
      return status == OrderStatus.PLACED ? PaymentStatus.PENDING : cancelled;
    }
    boolean hasMoneyRefunds = otherRefunds > 0 && !isWaived();
    if (!hasMoneyRefunds && items.stream().allMatch(item -> item.refunded() == 0)) {
      return PaymentStatus.PAID;
    }
    return (hasMoneyRefunds || unreturnedUnits() == 0) && refunded() == price
        ? PaymentStatus.REFUNDED
        : PaymentStatus.PARTLY_REFUNDED;
  }

  boolean differsFrom(OrderFacts other) {
    return !toRow().build().equals(other.toRow().build());
  }

  /** Returns a copy of the order's row, with the current values of all versioned columns. */
  RowEdit<OrderRow> toRow() {
    var row = new RowEdit<>(rows.order());
    row.set(OrderRow::status).to(status);
    row.set(OrderRow::isExpired).to(isExpired);
    row.set(OrderRow::issuedCouponId).to(issuedCouponId);
    row.set(OrderRow::couponId).to(couponId);
    row.set(OrderRow::expiresAt).to(deadline);
    row.set(OrderRow::paymentAmount).to(price);
    row.set(OrderRow::discountAmount).to(discount);
    row.set(OrderRow::ownDiscount).to(ownDiscount);
    row.set(OrderRow::acceptedAt).to(acceptedAt);
    row.set(OrderRow::shippedAt).to(shippedAt);
    row.set(OrderRow::outsideAmount).to(held);
    row.set(OrderRow::otherRefunds).to(nullIfZero(otherRefunds));
    row.set(OrderRow::keptAmount).to(nullIfZero(withheld));
    row.set(OrderRow::deductedAmount).to(nullIfZero(deducted));
    row.set(OrderRow::settledAmount).to(nullIfZero(settled));
    boolean keepsChoice = isPaidFromBalance() && chosenBalancePart() <= price;
    if (!keepsChoice && balancePart != chosenBalancePart()) {
      row.set(OrderRow::chosenBalanceAmount).to(balancePart);
    }
    return row;
  }

  PaymentRow toPaymentRow(Instant modifiedAt) {
    PaymentRow row = rows.payment();
    var copy = new RowEdit<>(row);
    copy.set(PaymentRow::status).to(paymentStatus());
    copy.set(PaymentRow::amount).to(price);
    copy.set(PaymentRow::paidAt).to(paidAt);
    copy.set(PaymentRow::reference).to(paymentId);
    copy.set(PaymentRow::modifiedAt).to(modifiedAt);
    return copy.build();
  }
}

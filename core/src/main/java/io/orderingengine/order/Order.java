package io.orderingengine.order;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An order with its items and its payment. Immutable.
 *
 * @param id the engine's id
 * @param userId the user who placed the order
 * @param issuedCouponId the coupon that was used, or null; also null once {@link
 *     Orders#returnCoupon} has given it back
 * @param status the status
 * @param totalAmount the sum of the items at their unit prices, their charges, and the fee
 * @param discountAmount all discounts together
 * @param paymentAmount the total less the discount
 * @param externalId the application's own id for this order, or null
 * @param expiresAt when the order expires unless it is paid; null for a checkout, and for an order
 *     that was {@linkplain Orders#acceptUnpaid accepted unpaid}
 * @param version 1 for a new order, incremented with each change of the order or its payment ledger
 * @param createdAt when the order was placed
 * @param modifiedAt when the order last changed
 * @param items the items, in the order of the checkout
 * @param payment the payment
 * @param shippedAt when it was shipped, or null
 * @param feeAmount the fee on the whole order, such as for delivery
 * @param balanceAmount the part of the payment that came from the user's balance
 * @param otherRefunds the money refunded without units, less what was {@linkplain ReturnedItem#keep
 *     kept} of returned ones
 * @param toPay the amount due, after the balance's part and the provider payments so far. A paid
 *     order has an amount due again after a chargeback
 * @param toReturn deprecated, and zero if the shop tracks refunds: see {@code engine.payments()}
 * @param state where the order is in its life, such as awaiting shipment
 */
public record Order(
    OrderId id,
    UserId userId,
    @Nullable IssuedCouponId issuedCouponId,
    OrderStatus status,
    Money totalAmount,
    Money discountAmount,
    Money paymentAmount,
    @Nullable String externalId,
    @Nullable Instant expiresAt,
    long version,
    Instant createdAt,
    Instant modifiedAt,
    List<OrderItem> items,
    Payment payment,
    @Nullable Instant shippedAt,
    Money feeAmount,
    Money balanceAmount,
    Money otherRefunds,
    Money toPay,
    Money toReturn,
    OrderState state) {
  /**
   * Copies the items, and derives the state and the amounts that an older JSON text lacks. The
   * given state only tells an expired order from a cancelled one.
   */
  public Order {
    items = List.copyOf(items);
    feeAmount = Objects.requireNonNullElse(feeAmount, Money.ZERO);
    balanceAmount = Objects.requireNonNullElse(balanceAmount, Money.ZERO);
    otherRefunds = Objects.requireNonNullElse(otherRefunds, Money.ZERO);
    if (toPay == null) {
      toPay = status == OrderStatus.PLACED ? paymentAmount.minus(balanceAmount) : Money.ZERO;
    }
    if (toReturn == null) {
      Money refunded = refunded(items, otherRefunds, paymentAmount);
      Money left = paymentAmount.minus(balanceAmount).minus(refunded);
      boolean isOwed = status == OrderStatus.CANCELLED && payment.reference() != null;
      toReturn = isOwed && left.isPositive() ? left : Money.ZERO;
    }
    if (status == OrderStatus.CANCELLED) {
      state = state == OrderState.EXPIRED ? state : OrderState.CANCELLED;
    } else {
      boolean isRefunded = isRefunded(items, otherRefunds, paymentAmount);
      state =
          status == OrderStatus.PLACED
              ? unpaidState(shippedAt != null, expiresAt == null && !isRefunded)
              : paidState(toPay.isPositive(), isRefunded, shippedAt != null);
    }
  }

  /**
   * An order whose refunds have gone to the provider first.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  @SuppressWarnings("NullAway") // the last values follow from the others
  public Order(
      OrderId id,
      UserId userId,
      @Nullable IssuedCouponId issuedCouponId,
      OrderStatus status,
      Money totalAmount,
      Money discountAmount,
      Money paymentAmount,
      @Nullable String externalId,
      @Nullable Instant expiresAt,
      long version,
      Instant createdAt,
      Instant modifiedAt,
      List<OrderItem> items,
      Payment payment,
      @Nullable Instant shippedAt,
      Money feeAmount,
      Money balanceAmount,
      Money otherRefunds,
      Money toPay) {
    this(
        id,
        userId,
        issuedCouponId,
        status,
        totalAmount,
        discountAmount,
        paymentAmount,
        externalId,
        expiresAt,
        version,
        createdAt,
        modifiedAt,
        items,
        payment,
        shippedAt,
        feeAmount,
        balanceAmount,
        otherRefunds,
        toPay,
        null,
        null);
  }

  /**
   * An order whose {@code toPay} follows from its status: zero unless it is unpaid.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  @SuppressWarnings("NullAway") // the last amount follows from the others
  public Order(
      OrderId id,
      UserId userId,
      @Nullable IssuedCouponId issuedCouponId,
      OrderStatus status,
      Money totalAmount,
      Money discountAmount,
      Money paymentAmount,
      @Nullable String externalId,
      @Nullable Instant expiresAt,
      long version,
      Instant createdAt,
      Instant modifiedAt,
      List<OrderItem> items,
      Payment payment,
      @Nullable Instant shippedAt,
      Money feeAmount,
      Money balanceAmount,
      Money otherRefunds) {
    this(
        id,
        userId,
        issuedCouponId,
        status,
        totalAmount,
        discountAmount,
        paymentAmount,
        externalId,
        expiresAt,
        version,
        createdAt,
        modifiedAt,
        items,
        payment,
        shippedAt,
        feeAmount,
        balanceAmount,
        otherRefunds,
        null,
        null,
        null);
  }

  /**
   * An order without a fee, with one kind of payment, and refunds of units only.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public Order(
      OrderId id,
      UserId userId,
      @Nullable IssuedCouponId issuedCouponId,
      OrderStatus status,
      Money totalAmount,
      Money discountAmount,
      Money paymentAmount,
      @Nullable String externalId,
      @Nullable Instant expiresAt,
      long version,
      Instant createdAt,
      Instant modifiedAt,
      List<OrderItem> items,
      Payment payment,
      @Nullable Instant shippedAt) {
    this(
        id,
        userId,
        issuedCouponId,
        status,
        totalAmount,
        discountAmount,
        paymentAmount,
        externalId,
        expiresAt,
        version,
        createdAt,
        modifiedAt,
        items,
        payment,
        shippedAt,
        Money.ZERO,
        Money.ZERO,
        Money.ZERO);
  }

  /**
   * An order that is not shipped.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public Order(
      OrderId id,
      UserId userId,
      @Nullable IssuedCouponId issuedCouponId,
      OrderStatus status,
      Money totalAmount,
      Money discountAmount,
      Money paymentAmount,
      @Nullable String externalId,
      @Nullable Instant expiresAt,
      long version,
      Instant createdAt,
      Instant modifiedAt,
      List<OrderItem> items,
      Payment payment) {
    this(
        id,
        userId,
        issuedCouponId,
        status,
        totalAmount,
        discountAmount,
        paymentAmount,
        externalId,
        expiresAt,
        version,
        createdAt,
        modifiedAt,
        items,
        payment,
        null);
  }

  private static OrderState unpaidState(boolean isShipped, boolean isShippable) {
    if (isShipped) {
      return OrderState.SHIPPED_UNPAID;
    }
    return isShippable ? OrderState.AWAITING_SHIPMENT : OrderState.AWAITING_PAYMENT;
  }

  private static OrderState paidState(boolean isDue, boolean isRefunded, boolean isShipped) {
    if (isDue || isRefunded) {
      return isDue ? OrderState.PAYMENT_REVERSED : OrderState.REFUNDED;
    }
    return isShipped ? OrderState.SHIPPED : OrderState.AWAITING_SHIPMENT;
  }

  /** Returns whether all units or all money were refunded. */
  private static boolean isRefunded(List<OrderItem> items, Money others, Money payment) {
    boolean hasUnits = false;
    boolean hasRefunds = others.isPositive();
    for (OrderItem item : items) {
      hasUnits |= item.refunded() < item.quantity();
      hasRefunds |= item.refunded() > 0;
    }
    return !hasUnits
        || (hasRefunds && payment.isPositive() && refunded(items, others, payment).equals(payment));
  }

  /**
   * Returns whether the order was placed, and neither paid nor cancelled since.
   *
   * @deprecated Use {@link #state}, or {@link #toPay} to decide what to charge.
   */
  @Deprecated
  public boolean awaitsPayment() {
    return status == OrderStatus.PLACED;
  }

  /**
   * Returns whether the order is ready to be shipped.
   *
   * @deprecated Compare {@link #state} with {@link OrderState#AWAITING_SHIPMENT}.
   */
  @Deprecated
  public boolean awaitsShipping() {
    return state == OrderState.AWAITING_SHIPMENT;
  }

  /**
   * Returns what the application must refund to the payer of a cancelled order that was paid
   * through a provider: the provider's part of the payment, less its part of earlier refunds. It is
   * zero for every other order, and on an engine that follows the shop's refund tracking.
   *
   * <p>An engine with {@code repayments(true)} tracks this refund, so do not send it yourself.
   * Without tracking, a retried cancellation shows the same amount again, so send it under an
   * idempotency key made from the order's id.
   *
   * @deprecated Let {@code engine.maintenance()} send what is owed.
   */
  @Deprecated
  @Override
  public Money toReturn() {
    return toReturn;
  }

  /** The money refunded so far, for units and without, at most the payment. */
  public Money refundedAmount() {
    return refunded(items, otherRefunds, paymentAmount);
  }

  private static Money refunded(List<OrderItem> items, Money others, Money payment) {
    Money ofUnits = items.stream().map(OrderItem::refundedAmount).reduce(Money.ZERO, Money::plus);
    return others.compareTo(payment.minus(ofUnits)) > 0 ? payment : ofUnits.plus(others);
  }
}

package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;
import static io.orderingengine.spi.Column.Kind.TIME;

import io.orderingengine.order.OrderStatus;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code order}.
 *
 * @param issuedCouponId the coupon that it uses, or null; removed when the coupon is given back
 *     after a return
 * @param version incremented with each change of the order, its items or its payment
 * @param shippedAt when it was shipped, or null
 * @param feeAmount the fee on the whole order, a part of the total, or null
 * @param expiresAt when it expires unless it is paid, or null if it was paid at once; it does not
 *     expire once it has {@code acceptedAt}
 * @param balanceAmount the part of the payment that was taken from the balance when it was placed,
 *     or null
 * @param otherRefunds the money that was refunded without units, or null
 * @param moneyVersion retired: always equal to {@code version}
 * @param outsideAmount the money from outside the engine that it holds; null if that follows from
 *     its status and came in one payment
 * @param isShared whether refunds go back to where the money came from in proportion
 * @param acceptedAt when it was accepted unpaid, or null
 * @param keptAmount what the shop has kept of the money of returned units, or null
 * @param chosenBalanceAmount the part from the balance that was chosen later, in place of {@code
 *     balanceAmount}, or null
 * @param deductedAmount the part of the refunds that lowered the amount due before the order was
 *     paid, or null
 * @param settledAmount what the balance has paid in place of provider money that was taken back, or
 *     null
 * @param couponId the coupon that it was placed with, so that an index finds a coupon's orders; 0
 *     for none; null if the row was written before version 6, and only {@code issuedCouponId} tells
 * @param isExpired whether it was cancelled because it was not paid in time
 */
public record OrderRow(
    long id,
    long userId,
    @Column(isCorrectable = true) @Nullable Long issuedCouponId,
    Instant orderDate,
    @Column(STATE) OrderStatus status,
    long totalAmount,
    long discountAmount,
    long paymentAmount,
    @Column(KEY) @Nullable String externalId,
    @Nullable Instant expiresAt,
    @Column(STATE) long version,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt,
    @Column(STATE) @Nullable Instant shippedAt,
    @Nullable Long feeAmount,
    @Nullable Long balanceAmount,
    @Column(STATE) @Nullable Long otherRefunds,
    @Column(value = STATE, isRetired = true) @Nullable Long moneyVersion,
    @Column(STATE) @Nullable Long outsideAmount,
    boolean isShared,
    @Column(STATE) @Nullable Instant acceptedAt,
    @Column(STATE) @Nullable Long keptAmount,
    @Column(STATE) @Nullable Long chosenBalanceAmount,
    @Column(STATE) @Nullable Long deductedAmount,
    @Column(STATE) @Nullable Long settledAmount,
    @Nullable Long couponId,
    @Column(STATE) boolean isExpired)
    implements Row {
  /** Any {@code moneyVersion} will do. */
  public OrderRow {
    moneyVersion = version;
  }

  /**
   * An order without returns before its payment, whose balance has covered no chargeback.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public OrderRow(
      long id,
      long userId,
      @Nullable Long issuedCouponId,
      Instant orderDate,
      OrderStatus status,
      long totalAmount,
      long discountAmount,
      long paymentAmount,
      @Nullable String externalId,
      @Nullable Instant expiresAt,
      long version,
      Instant createdAt,
      Instant modifiedAt,
      @Nullable Instant shippedAt,
      @Nullable Long feeAmount,
      @Nullable Long balanceAmount,
      @Nullable Long otherRefunds,
      @Nullable Long moneyVersion,
      @Nullable Long outsideAmount,
      boolean isShared,
      @Nullable Instant acceptedAt,
      @Nullable Long keptAmount,
      @Nullable Long chosenBalanceAmount) {
    this(
        id,
        userId,
        issuedCouponId,
        orderDate,
        status,
        totalAmount,
        discountAmount,
        paymentAmount,
        externalId,
        expiresAt,
        version,
        createdAt,
        modifiedAt,
        shippedAt,
        feeAmount,
        balanceAmount,
        otherRefunds,
        moneyVersion,
        outsideAmount,
        isShared,
        acceptedAt,
        keptAmount,
        chosenBalanceAmount,
        null,
        null,
        null,
        false);
  }

  /**
   * An order that was paid with one payment, or not at all.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public OrderRow(
      long id,
      long userId,
      @Nullable Long issuedCouponId,
      Instant orderDate,
      OrderStatus status,
      long totalAmount,
      long discountAmount,
      long paymentAmount,
      @Nullable String externalId,
      @Nullable Instant expiresAt,
      long version,
      Instant createdAt,
      Instant modifiedAt,
      @Nullable Instant shippedAt,
      @Nullable Long feeAmount,
      @Nullable Long balanceAmount,
      @Nullable Long otherRefunds,
      @Nullable Long moneyVersion) {
    this(
        id,
        userId,
        issuedCouponId,
        orderDate,
        status,
        totalAmount,
        discountAmount,
        paymentAmount,
        externalId,
        expiresAt,
        version,
        createdAt,
        modifiedAt,
        shippedAt,
        feeAmount,
        balanceAmount,
        otherRefunds,
        moneyVersion,
        null,
        false,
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
  public OrderRow(
      long id,
      long userId,
      @Nullable Long issuedCouponId,
      Instant orderDate,
      OrderStatus status,
      long totalAmount,
      long discountAmount,
      long paymentAmount,
      @Nullable String externalId,
      @Nullable Instant expiresAt,
      long version,
      Instant createdAt,
      Instant modifiedAt,
      @Nullable Instant shippedAt) {
    this(
        id,
        userId,
        issuedCouponId,
        orderDate,
        status,
        totalAmount,
        discountAmount,
        paymentAmount,
        externalId,
        expiresAt,
        version,
        createdAt,
        modifiedAt,
        shippedAt,
        null,
        null,
        null,
        null);
  }

  /**
   * An order that is not shipped.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public OrderRow(
      long id,
      long userId,
      @Nullable Long issuedCouponId,
      Instant orderDate,
      OrderStatus status,
      long totalAmount,
      long discountAmount,
      long paymentAmount,
      @Nullable String externalId,
      @Nullable Instant expiresAt,
      long version,
      Instant createdAt,
      Instant modifiedAt) {
    this(
        id,
        userId,
        issuedCouponId,
        orderDate,
        status,
        totalAmount,
        discountAmount,
        paymentAmount,
        externalId,
        expiresAt,
        version,
        createdAt,
        modifiedAt,
        null);
  }

  /**
   * Returns the version.
   *
   * @deprecated Use {@link #version}.
   */
  @Deprecated
  @Override
  public @Nullable Long moneyVersion() {
    return moneyVersion;
  }

  /**
   * When it expires unless it is paid, or null: it was accepted unpaid, or paid at once.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public @Nullable Instant end() {
    return acceptedAt == null ? expiresAt : null;
  }

  /**
   * The part of the payment that was taken from the balance before the rest is paid.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public long fromBalance() {
    Long part = chosenBalanceAmount == null ? balanceAmount : chosenBalanceAmount;
    return part == null ? 0 : part;
  }

  /**
   * The next version of the row, in this status.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public OrderRow next(OrderStatus next, Instant at) {
    return next(next, issuedCouponId, shippedAt, acceptedAt, at);
  }

  /**
   * The next version of the row, accepted unpaid now.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public OrderRow accepted(Instant at) {
    return next(status, issuedCouponId, shippedAt, at, at);
  }

  /**
   * The next version of the row, shipped now.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public OrderRow shipped(Instant at) {
    return next(status, issuedCouponId, at, acceptedAt, at);
  }

  /**
   * The next version of the row, which no longer uses its coupon.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public OrderRow withoutCoupon(Instant at) {
    return next(status, null, shippedAt, acceptedAt, at);
  }

  private OrderRow next(
      OrderStatus next,
      @Nullable Long coupon,
      @Nullable Instant shipped,
      @Nullable Instant accepted,
      Instant at) {
    return new OrderRow(
        id,
        userId,
        coupon,
        orderDate,
        next,
        totalAmount,
        discountAmount,
        paymentAmount,
        externalId,
        expiresAt,
        version + 1,
        createdAt,
        Table.later(modifiedAt, at),
        shipped,
        feeAmount,
        balanceAmount,
        otherRefunds,
        null,
        outsideAmount,
        isShared,
        accepted,
        keptAmount,
        chosenBalanceAmount,
        deductedAmount,
        settledAmount,
        couponId,
        isExpired);
  }

  /**
   * The row with other money from outside the engine.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public OrderRow with(@Nullable Long outside) {
    return Objects.equals(outside, outsideAmount)
        ? this
        : with(chosenBalanceAmount, otherRefunds, outside, keptAmount);
  }

  /**
   * The row with another part of the payment from the balance.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public OrderRow withBalance(long part) {
    return with(part, otherRefunds, outsideAmount, keptAmount);
  }

  /**
   * The next version of the row, with more money refunded without units. What was kept of returned
   * ones goes back first.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public OrderRow refunded(long amount, Instant at) {
    long kept = keptAmount == null ? 0 : keptAmount;
    long others = otherRefunds == null ? 0 : otherRefunds;
    long back = Math.min(kept, amount);
    return with(
            chosenBalanceAmount,
            positive(others + amount - back),
            outsideAmount,
            positive(kept - back))
        .next(status, at);
  }

  /**
   * The row with more money kept of returned units.
   *
   * @deprecated This is a rule of the engine, which a store does not need. Use the constructor and
   *     the components.
   */
  @Deprecated
  public OrderRow kept(long amount) {
    long kept = amount + (keptAmount == null ? 0 : keptAmount);
    return with(chosenBalanceAmount, otherRefunds, outsideAmount, positive(kept));
  }

  private static @Nullable Long positive(long amount) {
    return amount > 0 ? amount : null;
  }

  private OrderRow with(
      @Nullable Long chosen, @Nullable Long refunds, @Nullable Long outside, @Nullable Long kept) {
    return new OrderRow(
        id,
        userId,
        issuedCouponId,
        orderDate,
        status,
        totalAmount,
        discountAmount,
        paymentAmount,
        externalId,
        expiresAt,
        version,
        createdAt,
        modifiedAt,
        shippedAt,
        feeAmount,
        balanceAmount,
        refunds,
        null,
        outside,
        isShared,
        acceptedAt,
        kept,
        chosen,
        deductedAmount,
        settledAmount,
        couponId,
        isExpired);
  }
}

package io.orderingengine.internal.command.order;

import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRow;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A mutable builder for {@link OrderRow}. */
final class OrderRowBuilder {
  private final long id;
  private final long userId;
  private final Instant createdAt;
  private Instant orderDate;
  Instant modifiedAt;
  long version = 1;
  OrderStatus status = OrderStatus.PLACED;
  boolean isExpired;
  boolean isShared;
  @Nullable String externalId;
  @Nullable Long couponId;
  @Nullable Long issuedCouponId;
  @Nullable Instant expiresAt;
  @Nullable Instant acceptedAt;
  @Nullable Instant shippedAt;
  long totalAmount;
  long discountAmount;
  long paymentAmount;
  @Nullable Long feeAmount;
  @Nullable Long balanceAmount;
  @Nullable Long chosenBalanceAmount;
  @Nullable Long outsideAmount;
  @Nullable Long otherRefunds;
  @Nullable Long keptAmount;
  @Nullable Long deductedAmount;
  @Nullable Long settledAmount;
  @Nullable Long ownDiscount;
  @Nullable Long openPayments;

  OrderRowBuilder(long id, long userId, Instant createdAt) {
    this.id = id;
    this.userId = userId;
    this.createdAt = createdAt;
    orderDate = createdAt;
    modifiedAt = createdAt;
  }

  OrderRowBuilder(OrderRow row) {
    this(row.id(), row.userId(), row.createdAt());
    orderDate = row.orderDate();
    modifiedAt = row.modifiedAt();
    version = row.version();
    status = row.status();
    isExpired = row.isExpired();
    isShared = row.isShared();
    externalId = row.externalId();
    couponId = row.couponId();
    issuedCouponId = row.issuedCouponId();
    expiresAt = row.expiresAt();
    acceptedAt = row.acceptedAt();
    shippedAt = row.shippedAt();
    totalAmount = row.totalAmount();
    discountAmount = row.discountAmount();
    paymentAmount = row.paymentAmount();
    feeAmount = row.feeAmount();
    balanceAmount = row.balanceAmount();
    chosenBalanceAmount = row.chosenBalanceAmount();
    outsideAmount = row.outsideAmount();
    otherRefunds = row.otherRefunds();
    keptAmount = row.keptAmount();
    deductedAmount = row.deductedAmount();
    settledAmount = row.settledAmount();
    ownDiscount = row.ownDiscount();
    openPayments = row.openPayments();
  }

  OrderRow build() {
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
        otherRefunds,
        /* moneyVersion= */ version,
        outsideAmount,
        isShared,
        acceptedAt,
        keptAmount,
        chosenBalanceAmount,
        deductedAmount,
        settledAmount,
        couponId,
        isExpired,
        ownDiscount,
        openPayments);
  }
}

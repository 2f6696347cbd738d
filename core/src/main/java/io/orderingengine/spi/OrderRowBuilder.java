package io.orderingengine.spi;

import io.orderingengine.order.OrderStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A copy of an order's row, for the deprecated methods of {@link OrderRow}. Not thread-safe. */
final class OrderRowBuilder {
  private final OrderRow row;
  @Nullable Long issuedCouponId;
  OrderStatus status;
  long version;
  Instant modifiedAt;
  @Nullable Instant shippedAt;
  @Nullable Long otherRefunds;
  @Nullable Long outsideAmount;
  @Nullable Instant acceptedAt;
  @Nullable Long keptAmount;
  @Nullable Long chosenBalanceAmount;

  OrderRowBuilder(OrderRow row) {
    this.row = row;
    issuedCouponId = row.issuedCouponId();
    status = row.status();
    version = row.version();
    modifiedAt = row.modifiedAt();
    shippedAt = row.shippedAt();
    otherRefunds = row.otherRefunds();
    outsideAmount = row.outsideAmount();
    acceptedAt = row.acceptedAt();
    keptAmount = row.keptAmount();
    chosenBalanceAmount = row.chosenBalanceAmount();
  }

  OrderRow build() {
    return new OrderRow(
        row.id(),
        row.userId(),
        issuedCouponId,
        row.orderDate(),
        status,
        row.totalAmount(),
        row.discountAmount(),
        row.paymentAmount(),
        row.externalId(),
        row.expiresAt(),
        version,
        row.createdAt(),
        modifiedAt,
        shippedAt,
        row.feeAmount(),
        row.balanceAmount(),
        otherRefunds,
        /* moneyVersion= */ null,
        outsideAmount,
        row.isShared(),
        acceptedAt,
        keptAmount,
        chosenBalanceAmount,
        row.deductedAmount(),
        row.settledAmount(),
        row.couponId(),
        row.isExpired(),
        row.ownDiscount(),
        row.openPayments());
  }
}

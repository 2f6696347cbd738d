package io.orderingengine.spi;

import io.orderingengine.balance.BalanceEntryType;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code balance_history}: one change of a balance. The amount is negative if the balance
 * decreased.
 *
 * @param orderId the order that was paid or refunded, or null
 * @param reason the reason for a manual change, or null
 */
public record BalanceHistoryRow(
    long id,
    long balanceId,
    @Nullable Long issuedCouponId,
    long amount,
    BalanceEntryType transactionType,
    Instant createdAt,
    @Nullable Long orderId,
    @Nullable String reason)
    implements Row {
  /**
   * Creates an entry without a reason.
   *
   * @deprecated Use the canonical constructor, which also takes {@code reason}.
   */
  @Deprecated
  public BalanceHistoryRow(
      long id,
      long balanceId,
      @Nullable Long issuedCouponId,
      long amount,
      BalanceEntryType transactionType,
      Instant createdAt,
      @Nullable Long orderId) {
    this(id, balanceId, issuedCouponId, amount, transactionType, createdAt, orderId, null);
  }

  /**
   * Creates an entry that belongs to no order.
   *
   * @deprecated Use the canonical constructor, which also takes {@code orderId} and {@code reason}.
   */
  @Deprecated
  public BalanceHistoryRow(
      long id,
      long balanceId,
      @Nullable Long issuedCouponId,
      long amount,
      BalanceEntryType transactionType,
      Instant createdAt) {
    this(id, balanceId, issuedCouponId, amount, transactionType, createdAt, null);
  }
}

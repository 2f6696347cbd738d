package io.orderingengine.balance;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One entry in the history of a balance. Entries are never changed or removed. Immutable.
 *
 * @param id the entry's number, unique among all entries
 * @param type why the balance changed
 * @param amount the amount added; negative if money was taken out
 * @param issuedCouponId the coupon used by the order that was paid, or null
 * @param createdAt when the balance changed
 * @param orderId the order that was paid or refunded; null for other entries, and for those of an
 *     engine that did not remember it
 * @param reason why it was changed by hand, if {@link Balances#withReason} has said so; or null
 */
public record BalanceEntry(
    long id,
    BalanceEntryType type,
    Money amount,
    @Nullable IssuedCouponId issuedCouponId,
    Instant createdAt,
    @Nullable OrderId orderId,
    @Nullable String reason) {
  /**
   * An entry without a reason.
   *
   * @deprecated Use the canonical constructor, which also takes {@code reason}.
   */
  @Deprecated
  public BalanceEntry(
      long id,
      BalanceEntryType type,
      Money amount,
      @Nullable IssuedCouponId issuedCouponId,
      Instant createdAt,
      @Nullable OrderId orderId) {
    this(id, type, amount, issuedCouponId, createdAt, orderId, null);
  }

  /**
   * An entry that belongs to no order.
   *
   * @deprecated Use the canonical constructor, which also takes {@code orderId} and {@code reason}.
   */
  @Deprecated
  public BalanceEntry(
      long id,
      BalanceEntryType type,
      Money amount,
      @Nullable IssuedCouponId issuedCouponId,
      Instant createdAt) {
    this(id, type, amount, issuedCouponId, createdAt, null);
  }
}

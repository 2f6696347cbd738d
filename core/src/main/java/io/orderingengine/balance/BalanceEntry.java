package io.orderingengine.balance;

import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One entry in the history of a balance. Entries are never changed or removed. Immutable.
 *
 * @param id the entry's id, unique across all balances
 * @param type the type of change
 * @param amount the change in the balance: positive for a credit, negative for a debit
 * @param issuedCouponId if the entry is an order payment, the coupon applied to that order;
 *     otherwise, or if no coupon was applied, null
 * @param createdAt when the balance changed
 * @param orderId the order that was paid or refunded, or null for other entries. Also null in
 *     entries that were stored before the engine recorded their order
 * @param reason the text passed to {@link Balances#withReason} for a manual change, or null
 */
public record BalanceEntry(
    long id,
    BalanceEntryType type,
    Money amount,
    @Nullable IssuedCouponId issuedCouponId,
    Instant createdAt,
    @Nullable OrderId orderId,
    @Nullable String reason) {}

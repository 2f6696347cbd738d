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
    @Column(isCorrectable = true) @Nullable String reason)
    implements Row {}

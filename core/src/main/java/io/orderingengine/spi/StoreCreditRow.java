package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code store_credit}: provider money that was refunded to the balance. Its two sides are
 * stored as a manually paid refund and a top-up.
 *
 * <p>Credit that goes back to the card gets a second row with the negative amount, the same {@code
 * repaymentId}, and a withdrawal as its balance entry. The ledger entry is then marked as failed.
 *
 * @param balanceHistoryId the entry that changed the balance
 * @param repaymentId the ledger entry that lowered the provider payment
 * @param refundId the refund that caused the credit, or null for a cancellation, for a pending
 *     refund that was credited later, and for a withdrawal
 */
public record StoreCreditRow(
    long id,
    long orderId,
    @Column(KEY) long balanceHistoryId,
    long repaymentId,
    @Nullable Long refundId,
    long amount,
    Instant createdAt)
    implements OrderFactRow {}

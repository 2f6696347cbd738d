package io.orderingengine.spi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code refund}: money returned for units of an order, or without any.
 *
 * @param balanceAmount the part that went back to the balance, if the order was paid outside the
 *     engine too; otherwise null
 * @param deductedAmount the part that lowered the amount due of an unpaid order, or null
 * @param releasedAmount the provider's part that went to the balance, because the balance had
 *     covered a chargeback; or null
 */
public record RefundRow(
    long id,
    long orderId,
    long amount,
    Instant createdAt,
    @Nullable Long balanceAmount,
    @Nullable Long deductedAmount,
    @Nullable Long releasedAmount)
    implements Row {
  /**
   * A refund of a paid order without a chargeback.
   *
   * @deprecated Use the canonical constructor, which also takes {@code deductedAmount} and {@code
   *     releasedAmount}.
   */
  @Deprecated
  public RefundRow(
      long id, long orderId, long amount, Instant createdAt, @Nullable Long balanceAmount) {
    this(id, orderId, amount, createdAt, balanceAmount, null, null);
  }

  /**
   * A refund of an order that was paid in one way.
   *
   * @deprecated Use the canonical constructor, which also takes {@code balanceAmount}, {@code
   *     deductedAmount} and {@code releasedAmount}.
   */
  @Deprecated
  public RefundRow(long id, long orderId, long amount, Instant createdAt) {
    this(id, orderId, amount, createdAt, null);
  }
}

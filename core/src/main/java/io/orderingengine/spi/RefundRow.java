package io.orderingengine.spi;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code refund}: a refund for an order, with or without returned units.
 *
 * @param balanceAmount the amount refunded to the balance if the order was paid partly from the
 *     balance and partly through a provider; otherwise null
 * @param deductedAmount the amount by which this refund lowered the amount due of an unpaid order,
 *     or null
 * @param releasedAmount the amount credited back to the user's balance, which was debited earlier
 *     to settle a chargeback; or null. Not included in {@code balanceAmount}
 * @param returnedAmount the part of the provider's share that was not sent, because the customer
 *     already had it through a refund outside the engine or a chargeback; or null
 * @param units the number of refunded units, or null before schema version 7
 */
public record RefundRow(
    long id,
    long orderId,
    long amount,
    Instant createdAt,
    @Nullable Long balanceAmount,
    @Nullable Long deductedAmount,
    @Nullable Long releasedAmount,
    @Nullable Long returnedAmount,
    @Nullable Long units)
    implements Row {
  /**
   * Creates a refund with the columns of schema version 6.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public RefundRow(
      long id,
      long orderId,
      long amount,
      Instant createdAt,
      @Nullable Long balanceAmount,
      @Nullable Long deductedAmount,
      @Nullable Long releasedAmount) {
    this(id, orderId, amount, createdAt, balanceAmount, deductedAmount, releasedAmount, null, null);
  }

  /**
   * Creates a refund of a paid order without a chargeback.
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
   * Creates a refund of an order with one payment method.
   *
   * @deprecated Use the canonical constructor, which also takes {@code balanceAmount}, {@code
   *     deductedAmount} and {@code releasedAmount}.
   */
  @Deprecated
  public RefundRow(long id, long orderId, long amount, Instant createdAt) {
    this(id, orderId, amount, createdAt, null);
  }
}

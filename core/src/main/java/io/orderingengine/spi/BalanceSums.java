package io.orderingengine.spi;

import io.orderingengine.balance.BalanceEntryType;

/**
 * The sum of the {@code balance_history} rows of one type whose {@code created_at} is in one
 * interval.
 *
 * @param interval the index of the interval, or -1 for the {@link #opening} sum
 * @param type {@code STORE_CREDIT} for the rows that a {@link StoreCreditRow} names, whatever their
 *     sign; otherwise the stored type
 * @param amount the sum of the signed amounts
 */
public record BalanceSums(int interval, BalanceEntryType type, long amount) {
  /** Returns the sum of the rows of all types before the first interval. */
  public static BalanceSums opening(long amount) {
    return new BalanceSums(-1, BalanceEntryType.TOP_UP, amount);
  }
}

package io.orderingengine.internal.order.model;

import java.math.BigInteger;

/**
 * Splits an order's discount among its lines in proportion to their totals, using the largest
 * remainder method (Hare-Niemeyer). Each line gets its share rounded down. The remaining currency
 * units go to the lines with the largest remainders, one each; ties go to the earlier line.
 */
final class DiscountShares {
  private DiscountShares() {}

  /**
   * Returns each line's share of the discount. The shares add up to exactly {@code discount}.
   *
   * @param discount at most the sum of the line totals
   * @param lineTotals non-negative totals whose sum fits in a {@code long}
   */
  static long[] of(long discount, long[] lineTotals) {
    long[] shares = new long[lineTotals.length];
    if (discount == 0) {
      return shares;
    }
    long total = 0;
    for (long lineTotal : lineTotals) {
      total += lineTotal;
    }
    long[] remainders = new long[lineTotals.length];
    long left = discount;
    for (int i = 0; i < shares.length; i++) {
      split(discount, lineTotals[i], total, i, shares, remainders);
      left -= shares[i];
    }
    for (; left > 0; left--) {
      int largest = largest(remainders);
      shares[largest]++;
      remainders[largest] = -1;
    }
    return shares;
  }

  private static void split(
      long discount, long lineTotal, long total, int i, long[] shares, long[] remainders) {
    if (Math.multiplyHigh(discount, lineTotal) == 0 && discount * lineTotal >= 0) {
      shares[i] = discount * lineTotal / total;
      remainders[i] = discount * lineTotal % total;
    } else {
      BigInteger[] parts =
          BigInteger.valueOf(discount)
              .multiply(BigInteger.valueOf(lineTotal))
              .divideAndRemainder(BigInteger.valueOf(total));
      shares[i] = parts[0].longValueExact();
      remainders[i] = parts[1].longValueExact();
    }
  }

  /** Returns the index of the first largest value. */
  private static int largest(long[] remainders) {
    int largest = 0;
    for (int i = 1; i < remainders.length; i++) {
      if (remainders[i] > remainders[largest]) {
        largest = i;
      }
    }
    return largest;
  }
}

package io.orderingengine.support;

import java.math.BigInteger;

/**
 * Splits an amount, such as a discount or a tax, among lines in proportion to their totals, using
 * the largest remainder method (Hare-Niemeyer). Each line gets its share rounded down. The
 * remaining currency units go to the lines with the largest remainders, one each; ties go to the
 * earlier line.
 */
public final class Shares {
  private Shares() {}

  /**
   * Returns each line's share of the amount. The shares add up to exactly {@code amount}.
   *
   * @param amount at most the sum of the line totals
   * @param lineTotals non-negative totals whose sum fits in a {@code long}
   */
  public static long[] of(long amount, long[] lineTotals) {
    long[] shares = new long[lineTotals.length];
    if (amount == 0) {
      return shares;
    }
    long total = 0;
    for (long lineTotal : lineTotals) {
      total += lineTotal;
    }
    long[] remainders = new long[lineTotals.length];
    long left = amount;
    for (int i = 0; i < shares.length; i++) {
      split(amount, lineTotals[i], total, i, shares, remainders);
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
      long amount, long lineTotal, long total, int i, long[] shares, long[] remainders) {
    if (Math.multiplyHigh(amount, lineTotal) == 0 && amount * lineTotal >= 0) {
      shares[i] = amount * lineTotal / total;
      remainders[i] = amount * lineTotal % total;
    } else {
      BigInteger[] parts =
          BigInteger.valueOf(amount)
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

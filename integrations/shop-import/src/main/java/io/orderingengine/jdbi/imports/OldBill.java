package io.orderingengine.jdbi.imports;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An order's amounts as the engine stores them: each item has its share of all discounts and taxes.
 *
 * @param discounts the discount of each item
 * @param taxes the tax added to each item
 * @param payment the total that the buyer paid or has to pay, from all sources
 */
record OldBill(List<Long> discounts, List<Long> taxes, long fee, long payment) {
  /**
   * Calculates the bill under one reading. Any difference from {@code payment} becomes a fee or a
   * discount, so that the order costs what the old shop says.
   *
   * @param taxesFee whether an order-level tax also covers the fee
   */
  static OldBill of(OldAmounts order, Reading reading, boolean taxesFee, long payment) {
    long[] own = order.items().stream().mapToLong(reading::discount).toArray();
    long[] ownTaxes = order.items().stream().mapToLong(reading::tax).toArray();
    long[] net = minus(order.items().stream().mapToLong(OldItem::price).toArray(), own);
    long tax = reading.tax(order);
    long rest = payment - reading.sum(order);
    long fee = reading.fee(order) + Math.max(0, rest);
    long discount = Math.max(0, reading.discount(order)) + Math.max(0, -rest);
    if (discount > sum(net) + fee) {
      return new OldBill(plus(own, net), Collections.nCopies(own.length, 0L), payment, payment);
    }
    long offFee = Math.max(0, discount - sum(net));
    long[] shares = split(discount - offFee, net);
    long[] left = minus(net, shares);
    long onFee =
        sum(left) == 0 ? tax : taxesFee ? split(tax, new long[] {sum(left), fee - offFee})[1] : 0;
    return new OldBill(
        plus(own, shares), plus(ownTaxes, split(tax - onFee, left)), fee - offFee + onFee, payment);
  }

  /**
   * Splits an amount in proportion to the weights. Each share is the rounded cumulative share minus
   * the earlier shares, so no unit is lost.
   */
  private static long[] split(long amount, long[] weights) {
    long all = amount == 0 ? 0 : sum(weights);
    long[] shares = new long[weights.length];
    long weight = 0;
    long given = 0;
    for (int i = 0; i < shares.length && all > 0; i++) {
      weight += weights[i];
      BigInteger part = BigInteger.valueOf(amount).multiply(BigInteger.valueOf(weight));
      shares[i] = part.divide(BigInteger.valueOf(all)).longValueExact() - given;
      given += shares[i];
    }
    return shares;
  }

  private static long sum(long[] amounts) {
    return Arrays.stream(amounts).sum();
  }

  private static List<Long> plus(long[] one, long[] other) {
    return IntStream.range(0, one.length).mapToObj(i -> one[i] + other[i]).toList();
  }

  private static long[] minus(long[] one, long[] other) {
    return IntStream.range(0, one.length).mapToLong(i -> one[i] - other[i]).toArray();
  }

  /** Whether both bills would give the same refund for every item, the fee and the whole order. */
  boolean isSameMoney(OldBill other) {
    return payment == other.payment && fee == other.fee && changes().equals(other.changes());
  }

  /** Returns each item's tax minus its discount. */
  private List<Long> changes() {
    return IntStream.range(0, taxes.size()).mapToObj(i -> taxes.get(i) - discounts.get(i)).toList();
  }

  /** Returns the total including taxes and the fee, before discounts. */
  long total() {
    return payment + discounts.stream().mapToLong(Long::longValue).sum();
  }
}

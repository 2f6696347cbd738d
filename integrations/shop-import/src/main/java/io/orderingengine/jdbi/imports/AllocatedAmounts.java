package io.orderingengine.jdbi.imports;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/**
 * An order's amounts in the engine's form, with all discounts and taxes allocated to the items.
 *
 * @param discounts the discount of each item
 * @param taxes the tax added to each item
 * @param payment the total that the buyer paid or owes, from all sources
 */
record AllocatedAmounts(List<Long> discounts, List<Long> taxes, long fee, long payment) {
  /**
   * Allocates an order's discounts and taxes to its items. If the amounts do not add up to {@code
   * payment}, the difference becomes a fee or a discount, so that the order costs the same as in
   * the source shop.
   *
   * @param taxesFee whether an order-level tax also applies to the fee
   */
  static AllocatedAmounts of(
      SourceOrderAmounts order,
      AmountInterpretation interpretation,
      boolean taxesFee,
      long payment) {
    long[] own = order.items().stream().mapToLong(interpretation::discount).toArray();
    long[] ownTaxes = order.items().stream().mapToLong(interpretation::tax).toArray();
    long[] net = minus(order.items().stream().mapToLong(SourceOrderItem::price).toArray(), own);
    long tax = interpretation.tax(order);
    long rest = payment - interpretation.sum(order);
    long fee = interpretation.fee(order) + Math.max(0, rest);
    long discount = Math.max(0, interpretation.discount(order)) + Math.max(0, -rest);
    if (discount > sum(net) + fee) {
      return new AllocatedAmounts(
          plus(own, net), Collections.nCopies(own.length, 0L), payment, payment);
    }
    long offFee = Math.max(0, discount - sum(net));
    long[] shares = split(discount - offFee, net);
    long[] left = minus(net, shares);
    long onFee =
        sum(left) == 0 ? tax : taxesFee ? split(tax, new long[] {sum(left), fee - offFee})[1] : 0;
    return new AllocatedAmounts(
        plus(own, shares), plus(ownTaxes, split(tax - onFee, left)), fee - offFee + onFee, payment);
  }

  /**
   * Splits an amount in proportion to the weights. Rounds the running total instead of each share,
   * so that the shares add up to the amount.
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

  /**
   * Returns whether this allocation and {@code other} refund the same amounts for each item, for
   * the fee and for the whole order.
   */
  boolean hasSameRefunds(AllocatedAmounts other) {
    return payment == other.payment
        && fee == other.fee
        && netAdjustments().equals(other.netAdjustments());
  }

  /** Returns each item's tax minus its discount. */
  private List<Long> netAdjustments() {
    return IntStream.range(0, taxes.size()).mapToObj(i -> taxes.get(i) - discounts.get(i)).toList();
  }

  /** Returns the total including taxes and the fee, before discounts. */
  long total() {
    return payment + discounts.stream().mapToLong(Long::longValue).sum();
  }
}

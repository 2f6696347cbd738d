package io.orderingengine.internal.order.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.support.Shares;
import io.orderingengine.value.Money;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RefundedUnitsTest {
  private static final int ORDERS = 100_000;

  private static Line line(long price, long quantity, long discount) {
    return new Line(
        1, 1, new Line.Price(price, 0, discount, 0), new Units(quantity, 0, 0, 0, 0), null);
  }

  @Test
  void unitsAreRefundedAtDiscountedPrice() {
    Line three = line(10, 3, 10);
    assertThat(List.of(1, 2, 3))
        .extracting(units -> three.priceOf(units))
        .containsExactly(7L, 14L, 20L);
  }

  @Test
  void largestAmountsDoNotOverflow() {
    Line largest = line(9_000_000_000L, 1_000_000_000, 8_999_999_999_999_999_999L);
    assertThat(largest.priceOf(1_000_000_000)).isEqualTo(1);
    assertThat(largest.priceOf(999_999_999)).isEqualTo(1);
  }

  /**
   * Generates orders with up to five items, an application discount and a coupon, and refunds their
   * units in batches of random size.
   */
  @Test
  void partialRefundsAlwaysAddUpToAmountPaid() {
    var random = new Random(20_261_217);
    for (int order = 0; order < ORDERS; order++) {
      int lines = 1 + random.nextInt(5);
      long[] prices = random.longs(lines, 0, 1L << random.nextInt(1, 40)).toArray();
      long[] quantities = random.longs(lines, 1, 1 + random.nextInt(1, 12)).toArray();
      long[] totals = new long[lines];
      Arrays.setAll(totals, i -> prices[i] * quantities[i]);
      long total = Arrays.stream(totals).sum();
      long own = random.nextBoolean() ? 0 : random.nextLong(total + 1);
      long discount = own + terms(random).discountOn(Money.of(total - own)).amount();
      assertThat(discount).isBetween(own, total);
      long[] shares = Shares.of(discount, totals);
      long returned = 0;
      for (int i = 0; i < lines; i++) {
        returned += refundAll(line(prices[i], quantities[i], shares[i]), random);
      }
      assertThat(returned).as("order %d", order).isEqualTo(total - discount);
    }
  }

  private static CouponTerms terms(Random random) {
    long fixed = random.nextLong(1L << random.nextInt(1, 40));
    int percent = random.nextInt(4) == 0 ? 0 : 1 + random.nextInt(100);
    Money atMost = percent == 0 || random.nextBoolean() ? null : Money.of(fixed);
    Money minimum =
        Money.of(random.nextBoolean() ? 0 : random.nextLong(1L << random.nextInt(1, 40)));
    return new CouponTerms(
        percent == 0 ? Money.of(fixed) : Money.ZERO, percent, atMost, minimum, null);
  }

  private static long refundAll(Line line, Random random) {
    long sum = 0;
    for (long refunded = 0; refunded < line.units().ordered(); ) {
      long units = 1 + random.nextLong(line.units().ordered() - refunded);
      long amount = line.priceOf(refunded + units) - line.priceOf(refunded);
      assertThat(amount).isNotNegative();
      sum += amount;
      refunded += units;
    }
    return sum;
  }
}

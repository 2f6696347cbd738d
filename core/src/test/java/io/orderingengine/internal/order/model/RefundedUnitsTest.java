package io.orderingengine.internal.order.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class RefundedUnitsTest {
  private static final int ORDERS = 100_000;

  private static OrderItemRow item(long price, long quantity, long discount) {
    return new OrderItemRow(1, 1, 1, price, quantity, discount, 0, 0, Instant.EPOCH, Instant.EPOCH);
  }

  @Test
  void unitsAreRefundedAtDiscountedPrice() {
    OrderItemRow three = item(10, 3, 10);
    assertThat(List.of(1, 2, 3))
        .extracting(units -> three.refundFor(units))
        .containsExactly(7L, 14L, 20L);
  }

  @Test
  void largestAmountsDoNotOverflow() {
    OrderItemRow largest = item(9_000_000_000L, 1_000_000_000, 8_999_999_999_999_999_999L);
    assertThat(largest.refundFor(1_000_000_000)).isEqualTo(1);
    assertThat(largest.refundFor(999_999_999)).isEqualTo(1);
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
      long[] shares = DiscountShares.of(discount, totals);
      long returned = 0;
      for (int i = 0; i < lines; i++) {
        returned += refundAll(item(prices[i], quantities[i], shares[i]), random);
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
    return new CouponTerms(percent == 0 ? Money.of(fixed) : Money.ZERO, percent, atMost, minimum);
  }

  private static long refundAll(OrderItemRow item, Random random) {
    long sum = 0;
    OrderItemRow current = item;
    while (current.refunded() < item.quantity()) {
      long units = 1 + random.nextLong(item.quantity() - current.refunded());
      OrderItemRow after = current.refund(units, 0, Instant.EPOCH);
      long amount = after.refundFor(after.refunded()) - current.refundFor(current.refunded());
      assertThat(amount).isNotNegative();
      sum += amount;
      current = after;
    }
    return sum;
  }
}

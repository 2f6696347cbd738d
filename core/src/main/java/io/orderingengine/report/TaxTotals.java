package io.orderingengine.report;

import io.orderingengine.value.Money;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The part of the {@link Totals} that has one tax rate. Sales, refunds and losses include their
 * tax. Immutable.
 *
 * @param percent the rate, or null for money without one: orders whose cart had no rates, and
 *     losses beyond an order's sale. Its tax is unknown, and counts as zero
 * @param sales the part of {@link Totals#sales}
 * @param salesTax the tax in {@code sales}
 * @param refunds the part of {@link Totals#refunds}
 * @param refundsTax the tax in {@code refunds}
 * @param losses the part of {@link Totals#chargebacks}, less what was {@linkplain Totals#recovered
 *     recovered}
 * @param lossesTax the tax in {@code losses}
 */
public record TaxTotals(
    @Nullable BigDecimal percent,
    Money sales,
    Money salesTax,
    Money refunds,
    Money refundsTax,
    Money losses,
    Money lossesTax) {
  /** Returns the revenue including tax: {@code sales - refunds - losses}. */
  public Money gross() {
    return sales.minus(refunds).minus(losses);
  }

  /** Returns the tax in the revenue: {@code salesTax - refundsTax - lossesTax}. */
  public Money tax() {
    return salesTax.minus(refundsTax).minus(lossesTax);
  }

  /** Returns the revenue without tax. */
  public Money net() {
    return gross().minus(tax());
  }
}

package io.orderingengine.spi;

import java.util.List;

/**
 * The sums of the orders whose payment's {@code paid_at} is in a period, as they were ordered; see
 * {@link StoreQueries#salesSums}. A null counts as zero. Leave out the items with an {@code
 * edit_number}, and subtract the {@code added_amount} and {@code fee_amount} of applied edits.
 *
 * @param options the sums of the items; an option may come in several parts
 * @param price the sum of {@code payment_amount}
 * @param fees the sum of {@code fee_amount}
 * @param tax the sum of {@code order_tax.tax_amount}
 * @param withoutItemTax the orders that have {@code order_tax} rows, and an item with an amount but
 *     without {@code checkout_tax}
 * @param changedBeforePayment the orders that have a {@code deducted_amount}, a change of the kind
 *     {@code COUPON_CHANGED}, or both an {@code accepted_at} and an exchange
 */
public record SalesSums(
    List<Option> options,
    long price,
    long fees,
    long tax,
    RowIds withoutItemTax,
    RowIds changedBeforePayment) {
  /**
   * The sums of an option's items.
   *
   * @param units the sum of {@code quantity}, without the replacement items of exchanges
   * @param amount the sum of {@code unit_price * quantity - discount_share + charge}
   * @param tax the sum of {@code checkout_tax}
   */
  public record Option(long optionId, long units, long amount, long tax) {}
}

package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Money;
import org.jspecify.annotations.Nullable;

/**
 * The units of one order item in an {@link ItemizedRefund}. All amounts are for these units
 * together. Immutable.
 *
 * <p>The replacement of an {@link Exchange} has the amounts of the units that it replaced. If an
 * exchanged item had both a discount and a charge, rounding can move a minor unit between the two;
 * a share of about zero can then be -1. All its refunds together still add up to each of them.
 *
 * @param itemId the {@linkplain OrderItem#id order item}
 * @param optionId the item's option
 * @param name the item's {@linkplain OrderItem#name name}, or null
 * @param quantity the number of units
 * @param price their price before discounts
 * @param discountShare their share of all discounts
 * @param charge their share of the item's charge, such as tax
 * @param withheld what the shop has {@linkplain ReturnedItem#keep kept}; it does not lower {@code
 *     charge}
 */
public record RefundLine(
    long itemId,
    ProductOptionId optionId,
    @Nullable String name,
    long quantity,
    Money price,
    Money discountShare,
    Money charge,
    Money withheld) {

  /** Returns {@code price - discountShare + charge - withheld}. */
  public Money amount() {
    return price.minus(discountShare).plus(charge).minus(withheld);
  }
}

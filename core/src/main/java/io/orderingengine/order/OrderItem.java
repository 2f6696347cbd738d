package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Money;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One item of an order; there is one for each option. Immutable.
 *
 * @param id the item's number, unique among all items
 * @param optionId the option that was ordered
 * @param unitPrice the price of one unit when the order was placed
 * @param quantity the number of units
 * @param discountShare the item's part of the order's discount
 * @param refunded the number of refunded units
 * @param refundedAmount the money refunded for them
 * @param name what was ordered, such as {@code Acme Mug, red}: the brand, name and option of that
 *     time; null for orders of an engine that did not remember them
 * @param charge the amount on top of its units, such as tax
 */
public record OrderItem(
    long id,
    ProductOptionId optionId,
    Money unitPrice,
    long quantity,
    Money discountShare,
    long refunded,
    Money refundedAmount,
    @Nullable String name,
    Money charge) {
  /** An item. The charge that an older JSON text lacks is zero. */
  public OrderItem {
    charge = Objects.requireNonNullElse(charge, Money.ZERO);
  }

  /**
   * An item without a charge.
   *
   * @deprecated Use the canonical constructor, which also takes {@code charge}.
   */
  @Deprecated
  public OrderItem(
      long id,
      ProductOptionId optionId,
      Money unitPrice,
      long quantity,
      Money discountShare,
      long refunded,
      Money refundedAmount,
      @Nullable String name) {
    this(
        id,
        optionId,
        unitPrice,
        quantity,
        discountShare,
        refunded,
        refundedAmount,
        name,
        Money.ZERO);
  }

  /**
   * An item without a name.
   *
   * @deprecated Use the canonical constructor, which also takes {@code name} and {@code charge}.
   */
  @Deprecated
  public OrderItem(
      long id,
      ProductOptionId optionId,
      Money unitPrice,
      long quantity,
      Money discountShare,
      long refunded,
      Money refundedAmount) {
    this(id, optionId, unitPrice, quantity, discountShare, refunded, refundedAmount, null);
  }
}

package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.support.Require;
import java.io.Serializable;

/**
 * A product option and its quantity in a {@link Checkout}. Immutable.
 *
 * @param optionId the option to order
 * @param quantity the number of units, 1 to {@link Checkout#MAX_QUANTITY}
 */
public record CheckoutItem(ProductOptionId optionId, long quantity) implements Serializable {
  /** Creates an item and validates the quantity. */
  public CheckoutItem {
    Require.present("optionId", optionId);
    Require.within(1, Checkout.MAX_QUANTITY, "quantity", quantity);
  }

  CheckoutItem plus(CheckoutItem other) {
    return new CheckoutItem(optionId, quantity + other.quantity);
  }
}

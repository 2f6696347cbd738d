package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.support.Require;

/**
 * The units of one product option in a shipment. Immutable.
 *
 * @param optionId the option that was ordered
 * @param quantity the number of units, at least 1
 */
public record ShipmentItem(ProductOptionId optionId, long quantity) {
  /** Creates and validates an item. */
  public ShipmentItem {
    Require.present("optionId", optionId);
    Require.within(1, Checkout.MAX_QUANTITY, "quantity", quantity);
  }
}

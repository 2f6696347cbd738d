package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Rejection;

/**
 * An item is partly shipped, and the refund does not say which of its units are meant.
 *
 * @param orderId the order
 * @param optionId the option
 * @param withCustomer the shipped units that are not refunded
 * @param toShip the units that are left to ship
 */
public record AmbiguousReturn(
    OrderId orderId, ProductOptionId optionId, long withCustomer, long toShip)
    implements Rejection {
  @Override
  public String code() {
    return "AMBIGUOUS_RETURN";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return ("Option %s in order %s is partly shipped: the customer has %d, and %d are left to ship."
            + " Say whether the units come back (fromCustomer()) or will never ship (neverShipped()).")
        .formatted(optionId, orderId, withCustomer, toShip);
  }
}

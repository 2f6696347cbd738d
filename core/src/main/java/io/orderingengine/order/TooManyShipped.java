package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Rejection;

/**
 * A shipment has more units of an option than the order has left to ship.
 *
 * @param orderId the order
 * @param optionId the option
 * @param requested the units in the shipment
 * @param remaining the units that are left to ship; 0 if the option was not ordered
 */
public record TooManyShipped(
    OrderId orderId, ProductOptionId optionId, long requested, long remaining)
    implements Rejection {
  @Override
  public String code() {
    return "TOO_MANY_SHIPPED";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return ("Only %d of option %s in order %s are left to ship, but the shipment has %d. If the"
            + " units left before they were exchanged, exchange the replacement back, and ship"
            + " again. If they were refunded or never ordered, subtract them with adjustStock.")
        .formatted(remaining, optionId, orderId, requested);
  }
}

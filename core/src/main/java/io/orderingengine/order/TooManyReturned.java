package io.orderingengine.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.value.Rejection;

/**
 * The number of returned units exceeds the number that can still be refunded.
 *
 * @param orderId the order
 * @param optionId the option
 * @param requested the number of returned units
 * @param refundable the units that can still be refunded; 0 if the option was not ordered
 */
public record TooManyReturned(
    OrderId orderId, ProductOptionId optionId, long requested, long refundable)
    implements Rejection {
  @Override
  public String code() {
    return "TOO_MANY_RETURNED";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "Only %d of option %s in order %s can be refunded, but %d were returned; refund fewer."
        .formatted(refundable, optionId, orderId, requested);
  }
}

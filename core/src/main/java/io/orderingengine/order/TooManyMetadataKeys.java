package io.orderingengine.order;

import io.orderingengine.value.Rejection;

/**
 * The change would leave an order with more than {@link Checkout#MAX_METADATA_KEYS} keys.
 *
 * @param orderId the order
 * @param key the first new key that does not fit
 */
public record TooManyMetadataKeys(OrderId orderId, String key) implements Rejection {
  @Override
  public String code() {
    return "TOO_MANY_METADATA_KEYS";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    return "Order %s has no room for the metadata key '%s'; remove one of its %s keys."
        .formatted(orderId, key, Checkout.MAX_METADATA_KEYS);
  }
}

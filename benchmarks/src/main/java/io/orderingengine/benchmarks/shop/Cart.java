package io.orderingengine.benchmarks.shop;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The input of a checkout.
 *
 * @param lines the items, with distinct SKUs in ascending id order
 * @param coupon the id of an issued coupon
 * @param total the expected total before the discount
 * @param key the idempotency key
 * @param address the delivery address to store with the order, or null
 */
public record Cart(
    long user, List<Line> lines, long coupon, long total, String key, @Nullable Address address) {
  /** A quantity of one SKU. */
  public record Line(long sku, long quantity) {}

  /**
   * Returns a hash of the cart. It is stored with the idempotency key to distinguish a retry from a
   * different cart.
   */
  public String digest() {
    return UUID.nameUUIDFromBytes(toString().getBytes(StandardCharsets.UTF_8)).toString();
  }
}

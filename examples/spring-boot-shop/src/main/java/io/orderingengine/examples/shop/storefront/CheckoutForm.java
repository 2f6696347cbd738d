package io.orderingengine.examples.shop.storefront;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the checkout page sends.
 *
 * @param token random for each page that was shown
 * @param amount the total that the page has shown
 * @param change the paid order that the page offered to change, or null
 */
record CheckoutForm(
    UUID token, Money amount, String email, Address address, @Nullable OrderId change) {

  /** Returns the idempotency key: a double click repeats it, and a corrected form does not. */
  String key() {
    return UUID.nameUUIDFromBytes(toString().getBytes(UTF_8)).toString();
  }
}

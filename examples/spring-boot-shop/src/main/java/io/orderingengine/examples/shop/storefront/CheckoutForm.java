package io.orderingengine.examples.shop.storefront;

import io.orderingengine.order.Order;
import io.orderingengine.value.Money;
import java.util.Map;

/**
 * What the checkout page sends.
 *
 * @param key the cart's key when the page was shown
 * @param amount the total that the page has shown
 */
record CheckoutForm(String key, Money amount, String email, Address address) {
  /** Returns false if another tab has sent this key with other details. */
  boolean matches(Order order, Map<String, String> metadata) {
    return order.paymentAmount().equals(amount)
        && email.equals(metadata.get("email"))
        && address.equals(Address.of(metadata));
  }
}

package io.orderingengine.examples.shop.checkout;

import io.orderingengine.value.Money;
import java.util.Map;

/**
 * What a checkout page has shown, and what the customer has typed into it.
 *
 * @param key the cart's key
 * @param contents the result of {@link CheckoutFlow#contents}
 * @param total the amount to pay
 * @param contact the order's metadata: {@code name}, {@code email} and the address. Never take its
 *     keys from a request
 */
public record OrderForm(String key, String contents, Money total, Map<String, String> contact) {}

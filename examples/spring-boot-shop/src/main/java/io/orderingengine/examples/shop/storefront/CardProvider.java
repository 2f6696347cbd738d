package io.orderingengine.examples.shop.storefront;

import io.orderingengine.value.Money;
import java.util.Optional;

/** The shop's payment provider. */
public interface CardProvider {
  /** Charges a card once per key. Returns the payment's id, or empty if the card is declined. */
  Optional<String> tryCharge(String card, Money amount, String key);
}

package io.orderingengine.examples.shop.storefront;

import io.orderingengine.examples.shop.ShopSettings;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.TaxRates;
import io.orderingengine.value.Money;
import java.util.function.UnaryOperator;
import org.springframework.stereotype.Component;

/**
 * Adds delivery and tax to a copy of the cart, for each quote and each order. Discounts and own
 * prices belong here too, and never into the session's cart or a request.
 */
@Component
public class Pricing implements UnaryOperator<Checkout> {
  private final Money delivery;
  private final TaxRates rates;

  public Pricing(ShopSettings settings) {
    delivery = settings.deliveryFee();
    rates =
        settings.taxIncluded()
            ? TaxRates.percentIncluded(settings.taxPercent())
            : TaxRates.percentAdded(settings.taxPercent());
  }

  /** Returns the checkout to quote or place. */
  @Override
  public Checkout apply(Checkout cart) {
    return cart.addFee(delivery).tax(rates);
  }
}

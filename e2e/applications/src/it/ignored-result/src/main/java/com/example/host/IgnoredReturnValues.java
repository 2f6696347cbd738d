package com.example.host;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.TaxRates;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;

/** Code that ignores return values on purpose. The build must report each ignored value. */
final class IgnoredReturnValues {
  private IgnoredReturnValues() {}

  static void shop(OrderingEngine engine, UserId ada, ProductOptionId mug) {
    engine.balances().topUp(ada, Money.of(5)).orElseThrow();
    engine.balances().topUp(ada, Money.of(5));
    Checkout cart = Checkout.by(ada);
    cart.item(mug, 1);
    cart.tax(TaxRates.percentAdded(19));
    engine.orders().checkoutAsync(cart);
    engine.orders().checkout(cart).orElseThrow();
  }
}

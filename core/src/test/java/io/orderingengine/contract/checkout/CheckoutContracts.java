package io.orderingengine.contract.checkout;

import org.junit.jupiter.api.Nested;

/** The tests of carts, their prices, and the orders that they become. */
public abstract class CheckoutContracts {

  @Nested
  class Checkout extends CheckoutContract {}

  @Nested
  class CheckoutKeys extends CheckoutKeysContract {}

  @Nested
  class CartAmounts extends CartAmountsContract {}

  @Nested
  class OwnPrices extends OwnPricesContract {}

  @Nested
  class Quotes extends QuotesContract {}

  @Nested
  class SessionCarts extends SessionCartsContract {}

  @Nested
  class ReplacingCarts extends ReplacingCartsContract {}

  @Nested
  class Tax extends TaxContract {}

  @Nested
  class OrderAmounts extends OrderAmountsContract {}
}

package io.orderingengine.examples.shop;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.value.Money;
import org.springframework.stereotype.Component;

/** Turns a cart into a checkout. Every price comes from the server, never from a request. */
@Component
final class Pricing {
  private static final long CENTS_PER_LETTER = 50;

  private final OrderingEngine engine;
  private final ProductOptionId namePlate;

  Pricing(OrderingEngine engine, CatalogInitializer catalog) {
    this.engine = engine;
    namePlate = catalog.namePlate();
  }

  /** Returns the checkout without a user. */
  Checkout checkout(Cart cart) {
    Checkout checkout = Checkout.byVisitor().addFee(CatalogInitializer.DELIVERY);
    for (var line : cart.quantities().entrySet()) {
      checkout =
          isEngraved(line.getKey())
              ? checkout
                  .itemAtPrice(namePlate, line.getValue(), platePrice(cart.engraving()))
                  .metadata(Cart.ENGRAVING, cart.engraving())
              : checkout.item(line.getKey(), line.getValue());
    }
    return cart.code() == null ? checkout : checkout.claimCoupon(cart.code());
  }

  private Money platePrice(String engraving) {
    long letters = engraving.codePoints().filter(each -> each != ' ').count();
    Money blank = engine.catalog().findOption(namePlate).orElseThrow().price();
    return blank.plus(Money.of(letters * CENTS_PER_LETTER));
  }

  /** Returns whether an option takes an engraving. */
  public boolean isEngraved(ProductOptionId option) {
    return option.equals(namePlate);
  }

  /** Formats an amount for a page. */
  public String dollars(Money money) {
    return CustomerMessages.dollars(money);
  }
}

package io.orderingengine.examples.shop.demo;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.examples.shop.ShopSettings;
import io.orderingengine.examples.shop.storefront.Pricing;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.TaxRates;
import io.orderingengine.value.Money;
import java.util.Objects;
import org.springframework.context.annotation.Primary;
import org.springframework.stereotype.Component;

/** Adds a reduced tax rate for school supplies, and a price per letter for the name plate. */
@Component
@Primary
final class DemoPricing extends Pricing {
  private static final Money PER_LETTER = Money.of(50);
  private static final String NOTE = "note";
  private static final String LABEL = "Engraving: ";

  private final OrderingEngine engine;
  private final CatalogInitializer catalog;

  DemoPricing(ShopSettings settings, OrderingEngine engine, CatalogInitializer catalog) {
    super(settings);
    this.engine = engine;
    this.catalog = catalog;
  }

  @Override
  public Checkout apply(Checkout cart) {
    Checkout priced = super.apply(withLetters(cart));
    TaxRates rates = Objects.requireNonNull(priced.taxRates());
    for (ProductOptionId option : catalog.schoolSupplies()) {
      rates = rates.percentFor(option, 5);
    }
    return priced.tax(rates);
  }

  /** Prices the letters. All plates of an order have the same text, so one line is enough. */
  private Checkout withLetters(Checkout cart) {
    ProductOptionId plate = catalog.namePlate();
    long letters = engraving(cart).codePoints().filter(each -> each != ' ').count();
    long plates = cart.quantity(plate);
    if (letters == 0) {
      return cart;
    }
    if (plates == 0) {
      return engrave(cart, "");
    }
    Money blank = engine.catalog().findOption(plate).orElseThrow().price();
    return cart.changeQuantity(plate, 0)
        .itemAtPrice(plate, plates, blank.plus(PER_LETTER.times(letters)));
  }

  /** Stores the text in the cart's note, which the packing slip prints. */
  static Checkout engrave(Checkout cart, String text) {
    return cart.metadata(NOTE, text.isEmpty() ? "" : LABEL + text);
  }

  public String engraving(Checkout cart) {
    String note = cart.metadata().getOrDefault(NOTE, "");
    return note.startsWith(LABEL) ? note.substring(LABEL.length()) : "";
  }

  public boolean takesEngraving(ProductOptionId option) {
    return option.equals(catalog.namePlate());
  }
}

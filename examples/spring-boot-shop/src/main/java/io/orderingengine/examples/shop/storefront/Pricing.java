package io.orderingengine.examples.shop.storefront;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.TaxRates;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.Currency;
import java.util.List;
import java.util.Locale;

/** Adds engraving, delivery and tax to a cart. No price ever comes from a request. */
public final class Pricing {
  private static final Currency USD = Currency.getInstance("USD");
  private static final Money PER_LETTER = Money.of(new BigDecimal("0.50"), USD);
  public static final Money DELIVERY = Money.of(new BigDecimal("4.00"), USD);

  private final OrderingEngine engine;
  private final ProductOptionId namePlate;
  private final TaxRates rates;

  /** Creates the prices of a shop in which one option, the name plate, takes an engraving. */
  public Pricing(OrderingEngine engine, ProductOptionId namePlate, TaxRates rates) {
    this.engine = engine;
    this.namePlate = namePlate;
    this.rates = rates;
  }

  /** Returns the checkout to quote or place. */
  public Checkout price(Checkout cart, String engraving) {
    return engraved(cart, engraving).addFee(DELIVERY).tax(rates);
  }

  private Checkout engraved(Checkout cart, String engraving) {
    long plates = cart.quantity(namePlate);
    if (plates == 0 || engraving.isEmpty()) {
      return cart;
    }
    long letters = engraving.codePoints().filter(each -> each != ' ').count();
    Money blank = engine.catalog().findOption(namePlate).orElseThrow().price();
    return cart.changeQuantity(namePlate, 0)
        .itemAtPrice(namePlate, plates, blank.plus(PER_LETTER.times(letters)))
        .metadata("engraving", engraving);
  }

  public boolean takesEngraving(ProductOptionId option) {
    return option.equals(namePlate);
  }

  /** Adds up amounts, such as the prices of all lines. */
  public static Money sum(List<Money> amounts) {
    return amounts.stream().reduce(Money.ZERO, Money::plus);
  }

  /** Formats an amount for a customer. */
  public static String dollars(Money money) {
    return NumberFormat.getCurrencyInstance(Locale.US).format(money.toDecimal(USD));
  }
}

package io.orderingengine.examples.shop.storefront;

import io.orderingengine.examples.shop.ShopSettings;
import io.orderingengine.value.Money;
import java.text.NumberFormat;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import org.springframework.stereotype.Component;

/** Formats amounts for customers. Templates call it as {@code @amounts}. */
@Component
public final class Amounts {
  private final Currency currency;

  Amounts(ShopSettings settings) {
    currency = settings.currency();
  }

  public String format(Money money) {
    NumberFormat format = NumberFormat.getCurrencyInstance(Locale.US);
    format.setCurrency(currency);
    format.setMinimumFractionDigits(currency.getDefaultFractionDigits());
    return format.format(money.toDecimal(currency));
  }

  public Money sum(List<Money> amounts) {
    return amounts.stream().reduce(Money.ZERO, Money::plus);
  }
}

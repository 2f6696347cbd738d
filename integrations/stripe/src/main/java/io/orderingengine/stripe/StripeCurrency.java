package io.orderingengine.stripe;

import io.orderingengine.value.Money;
import java.util.Currency;
import java.util.Locale;

/**
 * Converts between the engine's amounts, in the minor unit of ISO 4217, and Stripe's. They differ
 * for ISK and UGX, which have two decimals at Stripe, and for MGA, which has none.
 */
record StripeCurrency(String code) {
  static StripeCurrency of(Currency currency) {
    return new StripeCurrency(currency.getCurrencyCode().toLowerCase(Locale.ROOT));
  }

  long toStripe(Money money) {
    long amount = money.amount();
    if (code.equals("mga") && amount % 100 != 0) {
      throw new IllegalArgumentException(
          "Stripe takes only whole ariary, so an amount in MGA must be a multiple of 100: "
              + amount);
    }
    return switch (code) {
      case "isk", "ugx" -> Math.multiplyExact(amount, 100);
      case "mga" -> amount / 100;
      default -> amount;
    };
  }

  /** Rounds up a fraction of an ISK or UGX, which only a converted dispute can have. */
  Money fromStripe(long amount) {
    return Money.of(
        switch (code) {
          case "isk", "ugx" -> -Math.floorDiv(-amount, 100);
          case "mga" -> Math.multiplyExact(amount, 100);
          default -> amount;
        });
  }
}

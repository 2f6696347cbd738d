package io.orderingengine.stripe;

import io.orderingengine.value.Money;
import java.util.Currency;
import java.util.Locale;

/**
 * Converts amounts between the engine's ISO 4217 minor units and Stripe's units. The units differ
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

  /**
   * Converts a Stripe amount to the engine's units. Fractions of an ISK or UGX are rounded up; they
   * occur only in disputes with currency conversion.
   */
  Money fromStripe(long amount) {
    return Money.of(
        switch (code) {
          case "isk", "ugx" -> -Math.floorDiv(-amount, 100);
          case "mga" -> Math.multiplyExact(amount, 100);
          default -> amount;
        });
  }
}

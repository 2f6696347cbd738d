package io.orderingengine.spring.console;

import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.text.NumberFormat;
import java.util.Currency;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Formats and parses amounts, in the shop's currency or else in the smallest unit.
 *
 * @param currency null if the application has not configured one
 */
record MoneyFormat(@Nullable Currency currency) {
  private static final String WHOLE = "\\d+|\\d{1,3}(,\\d{3})+";
  private static final String NUMBER = "(\\d+|\\d{1,3}(,\\d{3})+)(\\.\\d+)?";

  private int digits() {
    return currency == null ? 0 : Math.max(0, currency.getDefaultFractionDigits());
  }

  String text(Money amount, Locale language) {
    if (currency == null) {
      return String.format(Locale.ENGLISH, "%,d", amount.amount());
    }
    NumberFormat format =
        NumberFormat.getCurrencyInstance(language.equals(Locale.KOREAN) ? Locale.KOREA : Locale.US);
    format.setCurrency(currency);
    format.setMinimumFractionDigits(digits());
    format.setMaximumFractionDigits(digits());
    return format.format(BigDecimal.valueOf(amount.amount(), digits()));
  }

  /** Formats an amount in the form that {@link #read} accepts. */
  String plain(Money amount) {
    return BigDecimal.valueOf(amount.amount(), digits()).toPlainString();
  }

  /** Parses an amount such as 38, 38.50 or 1,200.00. A decimal comma is not accepted. */
  Optional<Money> read(String written) {
    try {
      return written.matches(currency == null ? WHOLE : NUMBER)
          ? Optional.of(
              Money.of(
                  new BigDecimal(written.replace(",", ""))
                      .movePointRight(digits())
                      .longValueExact()))
          : Optional.empty();
    } catch (ArithmeticException tooPrecise) {
      return Optional.empty();
    }
  }
}

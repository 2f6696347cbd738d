package io.orderingengine.spring.console.internal.text;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.text.DecimalFormatSymbols;
import java.text.Normalizer;
import java.text.NumberFormat;
import java.util.Currency;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Formats and parses amounts in the shop's currency. Without a currency, amounts are whole numbers
 * of the smallest unit.
 *
 * @param currency the shop's currency, or null if the application has not configured one
 */
public record MoneyFormat(@Nullable Currency currency) {
  private static final int MAX_LENGTH = 50;

  /**
   * Matches a number with an optional thousands separator and an optional fraction. The thousands
   * separator must differ from the decimal separator.
   */
  private static final Pattern NUMBER =
      Pattern.compile(
          "(?<whole>\\d*|[1-9]\\d{0,2}(?<group>[,. '’])\\d{3}(?:\\k<group>\\d{3})*)(?:(?!\\k<group>)[.,](?<fraction>\\d+))?");

  /**
   * Matches numbers such as 1.200 and 1,200, where the separator means thousands in some locales
   * and a decimal point in others.
   */
  private static final Pattern AMBIGUOUS = Pattern.compile("\\d*[.,]\\d{3}");

  private static final Pattern SEPARATOR = Pattern.compile("[.,]");

  private static final Map<String, String> LOCAL_UNITS = Map.of("KRW", "원", "JPY", "円", "CNY", "元");

  /** The code for "no currency", which has no minor units. */
  private static final Currency NONE = Currency.getInstance("XXX");

  private Currency currencyOrNone() {
    return currency == null ? NONE : currency;
  }

  private int digits() {
    return currency == null ? 0 : Math.max(0, currency.getDefaultFractionDigits());
  }

  /**
   * Returns the locale of a language's numbers. It has Latin digits, which are what the forms
   * accept.
   */
  public static Locale numbersOf(Locale language) {
    if (language.equals(Locale.ENGLISH) || language.equals(Locale.KOREAN)) {
      return language.equals(Locale.KOREAN) ? Locale.KOREA : Locale.US;
    }
    return new Locale.Builder().setLocale(language).setUnicodeLocaleKeyword("nu", "latn").build();
  }

  /**
   * Swaps points and commas if the language has a decimal comma. Doing so twice changes nothing.
   */
  public static String swapSeparators(String number, Locale language) {
    if (DecimalFormatSymbols.getInstance(numbersOf(language)).getDecimalSeparator() != ',') {
      return number;
    }
    return SEPARATOR.matcher(number).replaceAll(each -> each.group().equals(".") ? "," : ".");
  }

  public String format(Money amount, Locale language) {
    if (currency == null) {
      return String.format(numbersOf(language), "%,d", amount.amount());
    }
    NumberFormat format = NumberFormat.getCurrencyInstance(numbersOf(language));
    format.setCurrency(currency);
    format.setMinimumFractionDigits(digits());
    format.setMaximumFractionDigits(digits());
    return format.format(amount.toDecimal(currency));
  }

  /** Formats an amount with a decimal point and nothing else. */
  public String plain(Money amount) {
    return amount.toDecimal(currencyOrNone()).toPlainString();
  }

  /**
   * Parses an amount such as {@code 38}, {@code $38.50}, {@code 38,50} or {@code 1.200,00}. Accepts
   * full-width characters. Returns empty if the text is ambiguous, has too many decimals, or names
   * another currency.
   */
  public Optional<Money> parse(String input, Locale language) {
    if (input.length() > MAX_LENGTH
        || input.chars().anyMatch(each -> Character.getType(each) == Character.OTHER_NUMBER)) {
      return Optional.empty(); // normalization would turn superscripts into digits
    }
    String text =
        swapSeparators(
            withoutCurrency(Normalizer.normalize(input, Normalizer.Form.NFKC).strip(), language),
            language);
    if (AMBIGUOUS.matcher(text).matches()) {
      // The separator is ambiguous, so accept only the notation that the console itself displays.
      // That is 1.200 for currencies with three or more decimals, such as dinars, and 1,200 for all
      // other currencies.
      if (digits() >= 3 ? text.contains(",") : !text.matches("[1-9]\\d{0,2},\\d{3}")) {
        return Optional.empty();
      }
      return exactly(text.replace(",", ""));
    }
    Matcher number = NUMBER.matcher(text);
    if (text.isEmpty() || !number.matches()) {
      return Optional.empty();
    }
    String fraction = Objects.requireNonNullElse(number.group("fraction"), "");
    // If no currency is configured, amounts are in the smallest unit. Any fraction is then
    // rejected, because 38.00 would otherwise be read as 38 cents.
    return fraction.length() > (currency == null ? 0 : Math.max(2, digits()))
        ? Optional.empty()
        : exactly("0" + number.group("whole").replaceAll("\\D", "") + "." + fraction);
  }

  private Optional<Money> exactly(String decimal) {
    try {
      return Optional.of(Money.of(new BigDecimal(decimal), currencyOrNone()));
    } catch (InvalidArgumentException tooPreciseOrLarge) {
      return Optional.empty();
    }
  }

  /** Removes the shop's currency code or symbol from the start or end of the text. */
  private String withoutCurrency(String text, Locale language) {
    if (currency == null) {
      return text;
    }
    String code = currency.getCurrencyCode();
    String symbol = currency.getSymbol(Locale.US);
    String units =
        Stream.of(
                code,
                symbol,
                currency.getSymbol(Locale.KOREA),
                currency.getSymbol(language),
                symbol.replaceAll("[A-Z]", ""),
                LOCAL_UNITS.getOrDefault(code, ""))
            .filter(unit -> !unit.isEmpty())
            .map(Pattern::quote)
            .collect(Collectors.joining("|", "(?i:", ")"));
    return text.replaceFirst("^" + units + " ?| ?" + units + "$", "");
  }

  public static String percent(BigDecimal rate, Locale language) {
    return swapSeparators(rate.toPlainString(), language) + "%";
  }

  public static @Nullable Money nullIfZero(Money money) {
    return money.equals(Money.ZERO) ? null : money;
  }
}

package io.orderingengine.jackson.internal;

import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The rule that the integer properties of the engine's types accept only whole numbers. Jackson
 * would read 2.9 as 2 and an empty string as 0, and its own settings for that also apply to the
 * application's types.
 */
final class WholeNumbers {
  private static final Set<Class<?>> INTEGERS =
      Set.of(long.class, Long.class, int.class, Integer.class);

  private static final Pattern ENGINE_PACKAGES =
      Pattern.compile(
          "io\\.orderingengine(\\.(audit|balance|catalog|coupon|event|monitoring|order|payment"
              + "|report|spi|user|value))?");

  private static final Pattern DIGITS = Pattern.compile("\\s*[+-]?\\d+\\s*");

  private WholeNumbers() {}

  static boolean isInteger(Class<?> type) {
    return INTEGERS.contains(type);
  }

  static boolean isEngineType(Class<?> type) {
    return type == StoredEvent.class || ENGINE_PACKAGES.matcher(type.getPackageName()).matches();
  }

  /**
   * Checks a number that was written with a decimal point or an exponent. Money never accepts one,
   * because the sender of 19.00 does not mean 19 cents.
   */
  static Optional<String> problem(Class<?> owner, String property, BigDecimal number) {
    boolean isMoney = owner == Money.class;
    if (!isMoney && number.stripTrailingZeros().scale() <= 0) {
      return Optional.empty();
    }
    String unit = isMoney ? " of minor units, without a decimal point" : "";
    return Optional.of(property + " must be a whole number" + unit + ", but was " + number);
  }

  /** Checks a number that was written as a string. */
  static Optional<String> problem(String property, String text) {
    return DIGITS.matcher(text).matches()
        ? Optional.empty()
        : Optional.of(property + " must be a whole number, but was an empty or other string");
  }
}

package io.orderingengine.value;

import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.support.Require;
import io.orderingengine.support.Truncate;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Currency;

/**
 * An amount of money in minor units, such as cents, won or yen. An engine uses a single currency.
 * Amounts can be negative, as in a balance history. Arithmetic is exact and throws {@link
 * ArithmeticException} if the result overflows a {@code long}. Immutable.
 *
 * <p>A plain Jackson 2 {@code ObjectMapper} writes {@link #isPositive} and {@link #isNegative} as
 * properties, and then fails to read them. The modules of {@code ordering-engine-jackson} and of
 * the Spring Boot starter map an amount to a number.
 *
 * @param amount the amount in minor units
 */
public record Money(long amount) implements Serializable, Comparable<Money> {
  /** An amount of zero. */
  public static final Money ZERO = new Money(0);

  /** The number of digits of {@link Long#MAX_VALUE}. */
  private static final int MAX_DIGITS = 19;

  /** Returns an amount in minor units: {@code Money.of(1250)} is 12.50 in a currency with cents. */
  public static Money of(long amount) {
    return amount == 0 ? ZERO : new Money(amount);
  }

  /**
   * Parses an amount.
   *
   * @param amount a whole number of minor units, such as {@code 1250}
   */
  public static Money of(String amount) {
    return of(Require.number("amount", amount));
  }

  /**
   * Converts an amount in major units, such as 19.99 dollars, without rounding. Trailing zeros do
   * not matter. A currency without minor units, such as the won or gold, counts whole units.
   *
   * @throws InvalidArgumentException if the amount is not a whole number of minor units, or if that
   *     number overflows a {@code long}
   */
  public static Money of(BigDecimal amount, Currency currency) {
    int decimals = decimals(currency);
    if (Require.present("amount", amount).signum() == 0) {
      return ZERO;
    }
    // Checked before any scaling, which would expand an exponent such as that of 1E+999999999.
    long digits = (long) amount.precision() - amount.scale() + decimals;
    if (digits > MAX_DIGITS) {
      throw invalid(amount, "must fit into a long in minor units of " + currency);
    }
    if (digits <= 0 || amount.setScale(decimals, RoundingMode.DOWN).compareTo(amount) != 0) {
      throw invalid(amount, "must have at most " + decimals + " decimals in " + currency);
    }
    BigInteger minorUnits = amount.movePointRight(decimals).toBigInteger();
    if (minorUnits.bitLength() >= Long.SIZE) {
      throw invalid(amount, "must fit into a long in minor units of " + currency);
    }
    return of(minorUnits.longValue());
  }

  private static InvalidArgumentException invalid(BigDecimal amount, String rule) {
    return new InvalidArgumentException(
        "amount", amount, rule + ", but was " + Truncate.value(amount));
  }

  private static int decimals(Currency currency) {
    return Math.max(0, Require.present("currency", currency).getDefaultFractionDigits());
  }

  /** Returns this amount in major units with the currency's decimals, such as 19.90 dollars. */
  public BigDecimal toDecimal(Currency currency) {
    return BigDecimal.valueOf(amount, decimals(currency));
  }

  /** Returns this amount plus {@code other}. */
  public Money plus(Money other) {
    return of(Math.addExact(amount, Require.present("other", other).amount));
  }

  /** Returns this amount minus {@code other}. */
  public Money minus(Money other) {
    return of(Math.subtractExact(amount, Require.present("other", other).amount));
  }

  /** Returns this amount multiplied by {@code factor}. */
  public Money times(long factor) {
    return of(Math.multiplyExact(amount, factor));
  }

  /** Returns whether this amount is greater than zero. */
  public boolean isPositive() {
    return amount > 0;
  }

  /** Returns whether this amount is less than zero. */
  public boolean isNegative() {
    return amount < 0;
  }

  /** Compares by amount. */
  @Override
  public int compareTo(Money other) {
    return Long.compare(amount, other.amount);
  }

  /** Returns the amount in minor units, in the format that {@link #of(String)} parses. */
  @Override
  public String toString() {
    return Long.toString(amount);
  }
}

package io.orderingengine.value;

import io.orderingengine.support.Require;
import java.io.Serializable;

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

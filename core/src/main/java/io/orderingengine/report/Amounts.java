package io.orderingengine.report;

import io.orderingengine.value.Money;

/**
 * An amount, split by where the money came from or went to. Immutable.
 *
 * @param balance the part on users' prepaid balances
 * @param provider the part at payment providers
 */
public record Amounts(Money balance, Money provider) {
  /** No money. */
  public static final Amounts ZERO = new Amounts(Money.ZERO, Money.ZERO);

  /** Returns the sum of both parts. */
  public Money total() {
    return balance.plus(provider);
  }

  /** Returns the sums of the parts. */
  public Amounts plus(Amounts other) {
    return new Amounts(balance.plus(other.balance), provider.plus(other.provider));
  }

  /** Returns the differences of the parts. */
  public Amounts minus(Amounts other) {
    return new Amounts(balance.minus(other.balance), provider.minus(other.provider));
  }
}

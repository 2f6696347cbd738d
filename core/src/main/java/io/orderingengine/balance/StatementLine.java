package io.orderingengine.balance;

import io.orderingengine.value.Money;

/**
 * An entry in the history of a balance, with the running balance. Immutable.
 *
 * @param entry the change
 * @param balanceAfter the sum of this entry and the entries of all earlier lines
 */
public record StatementLine(BalanceEntry entry, Money balanceAfter) {}

/**
 * Prepaid balances and their history. Each user has one balance, which can be used to pay for
 * orders. Start with {@link io.orderingengine.balance.Balances}.
 *
 * <pre>{@code
 * Balance balance = engine.balances().topUp(userId, Money.of(5_000), "top-up-17").orElseThrow();
 * Page<BalanceEntry> history = engine.balances().history(userId, PageRequest.newestFirst(20));
 * }</pre>
 */
@CheckReturnValue
@NullMarked
package io.orderingengine.balance;

import io.orderingengine.support.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

/**
 * Value types shared by all features: money, command outcomes, rejections and pagination.
 *
 * <pre>{@code
 * Outcome<Balance> outcome = engine.balances().withdraw(userId, Money.of(1_250));
 * String text = outcome.fold(balance -> "New balance: " + balance.amount(), Rejection::message);
 * }</pre>
 */
@CheckReturnValue
@NullMarked
package io.orderingengine.value;

import io.orderingengine.support.CheckReturnValue;
import org.jspecify.annotations.NullMarked;

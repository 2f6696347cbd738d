/**
 * The exceptions that the engine throws for invalid arguments and store failures. Expected business
 * results, such as an item being out of stock, are returned as a {@link
 * io.orderingengine.value.Rejection} instead.
 *
 * <pre>{@code
 * try {
 *   engine.balances().topUp(userId, amount, key).orElseThrow();
 * } catch (StoreUnavailableException | OutcomeUnknownException e) {
 *   scheduleRetry(userId, amount, key); // the same idempotency key prevents a double top-up
 * }
 * }</pre>
 */
@NullMarked
package io.orderingengine.exception;

import org.jspecify.annotations.NullMarked;

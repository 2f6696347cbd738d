package io.orderingengine.balance;

import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;

/**
 * A user's prepaid balance. The amount is the sum of the history entries and is never negative.
 * Immutable.
 *
 * @param userId the owner of the balance
 * @param amount the money that can be spent
 * @param createdAt when the balance was opened
 * @param modifiedAt when the balance last changed
 */
public record Balance(UserId userId, Money amount, Instant createdAt, Instant modifiedAt) {}

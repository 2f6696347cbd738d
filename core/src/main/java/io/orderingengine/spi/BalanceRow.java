package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.COUNTER;
import static io.orderingengine.spi.Column.Kind.TIME;

import java.time.Instant;

/** A row of {@code balance}: a user's prepaid balance. The id equals the user's id. */
public record BalanceRow(
    long id,
    long userId,
    @Column(COUNTER) long balance,
    Instant createdAt,
    @Column(TIME) Instant modifiedAt)
    implements Row {
  /** Returns a copy with {@code amount} added to the balance. */
  public BalanceRow plus(long amount, Instant at) {
    return new BalanceRow(
        id, userId, Math.addExact(balance, amount), createdAt, Table.later(modifiedAt, at));
  }
}

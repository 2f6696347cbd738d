package io.orderingengine.internal.user;

import io.orderingengine.balance.Balance;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;

/** Converts the rows of a user and her balance to the types of the public API. */
public final class UserConverter {

  private UserConverter() {}

  public static User user(UserRow row) {
    return new User(
        UserId.of(row.id()),
        row.name(),
        row.email(),
        row.externalId(),
        row.createdAt(),
        row.modifiedAt());
  }

  public static Balance balance(BalanceRow row) {
    return new Balance(
        UserId.of(row.userId()), Money.of(row.balance()), row.createdAt(), row.modifiedAt());
  }
}

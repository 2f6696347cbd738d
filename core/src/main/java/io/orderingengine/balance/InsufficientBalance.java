package io.orderingengine.balance;

import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;

/**
 * The user's balance is less than the amount to pay or withdraw. For a card order, call {@code
 * place} instead of {@code checkout}, and {@code quotePlace} instead of {@code quote}.
 *
 * @param userId the owner of the balance
 * @param required the amount to pay or withdraw
 * @param available the current balance; for {@link Balances#payOut}, the most that can be paid out
 */
public record InsufficientBalance(UserId userId, Money required, Money available)
    implements Rejection {
  @Override
  public String code() {
    return "INSUFFICIENT_BALANCE";
  }

  @Override
  public Kind kind() {
    return Kind.LIMIT;
  }

  @Override
  public String message() {
    return "User %s has %s available, but %s is needed.".formatted(userId, available, required);
  }
}

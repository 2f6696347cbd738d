package io.orderingengine.internal.user;

import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.user.UserId;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import org.jspecify.annotations.Nullable;

/** Keeps a balance between zero and the largest {@code long}. */
public final class BalanceLimits {
  private BalanceLimits() {}

  /** Returns why an amount cannot be taken from the balance, or null. */
  public static @Nullable Rejection checkDebit(BalanceRow balance, long amount) {
    return balance.balance() >= amount
        ? null
        : new InsufficientBalance(
            UserId.of(balance.userId()), Money.of(amount), Money.of(balance.balance()));
  }

  /** Returns why an amount cannot be added to the balance, or null. */
  public static @Nullable Rejection checkCredit(BalanceRow balance, long amount) {
    return amount <= Long.MAX_VALUE - balance.balance()
        ? null
        : new AmountOutOfRange("balance", Money.of(amount));
  }
}

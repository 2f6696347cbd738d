package io.orderingengine.internal.balance;

import io.orderingengine.balance.Balance;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.user.BalanceLimits;
import io.orderingengine.internal.user.UserConverter;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.Money;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Tops up or withdraws from a user's balance.
 *
 * @param reason the reason for the balance history, or null
 */
record ChangeBalance(UserId userId, Money amount, Direction direction, @Nullable String reason)
    implements IdempotentCommand<Balance> {
  /** Whether money is added or withdrawn. */
  enum Direction {
    IN("top-up", BalanceEntryType.TOP_UP, EventType.BALANCE_TOPPED_UP),
    OUT("withdraw", BalanceEntryType.WITHDRAWAL, EventType.BALANCE_WITHDRAWN);

    private final String kind;
    private final BalanceEntryType entry;
    private final EventType event;

    Direction(String kind, BalanceEntryType entry, EventType event) {
      this.kind = kind;
      this.entry = entry;
      this.event = event;
    }
  }

  @Override
  public String kind() {
    return direction.kind;
  }

  @Override
  public long scope() {
    return userId.value();
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    fingerprint.number(amount.amount());
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder().row(Table.BALANCES, userId.value()).build();
  }

  @Override
  public Decision<Balance> decide(DecisionContext context) {
    Rejection rejection = apply(context);
    return rejection == null
        ? Decision.acceptAndRead(context, this, userId.value())
        : Decision.reject(rejection);
  }

  /** Records the change and returns null, or returns the rejection. */
  @Nullable Rejection apply(DecisionContext context) {
    BalanceRow balance = context.find(Table.BALANCES, userId.value());
    if (balance == null) {
      return new UserNotFound(userId);
    }
    long moved = direction == Direction.IN ? amount.amount() : -amount.amount();
    Rejection rejection =
        moved < 0
            ? BalanceLimits.checkDebit(balance, -moved)
            : BalanceLimits.checkCredit(balance, moved);
    if (rejection != null) {
      return rejection;
    }
    long id = balance.id();
    context.follow(balance.modifiedAt());
    Instant now = context.now();
    context.update(Table.BALANCES, balance, balance.plus(moved, now));
    context.insert(
        Table.BALANCE_HISTORIES,
        new BalanceHistoryRow(
            context.nextId(),
            id,
            /* issuedCouponId= */ null,
            moved,
            direction.entry,
            now,
            /* orderId= */ null,
            reason));
    context.emit(direction.event, id, id, amount.amount());
    return null;
  }

  @Override
  public Balance read(StoreQueries queries, long resultId, Instant now) {
    return UserConverter.balance(requireVisible(queries.find(Table.BALANCES, resultId)));
  }
}

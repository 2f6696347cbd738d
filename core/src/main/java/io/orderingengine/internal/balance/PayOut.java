package io.orderingengine.internal.balance;

import io.orderingengine.balance.Balance;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.order.OrderChangeOptions;
import io.orderingengine.internal.order.OrderUpdate;
import io.orderingengine.internal.order.mapper.ChangeSequence;
import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.internal.user.UserConverter;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.Money;
import java.time.Instant;

/** Turns an amount of the balance into pending refunds of the user's top-ups, newest first. */
record PayOut(UserId userId, Money amount, PayoutSources sources, OrderChangeOptions options)
    implements IdempotentCommand<Balance> {
  static final String KIND = "pay out";

  @Override
  public String kind() {
    return KIND;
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
    RowKeys.Builder keys = RowKeys.builder().row(Table.BALANCES, userId.value());
    sources.topUps().forEach(order -> order.addKeys(keys));
    return keys.build();
  }

  @Override
  public Decision<Balance> decide(DecisionContext context) {
    BalanceRow balance = context.find(Table.BALANCES, userId.value());
    if (balance == null) {
      return Decision.reject(new UserNotFound(userId));
    }
    if (!sources.isCurrent(balance, amount.amount(), context)) {
      return Decision.outdated();
    }
    long available = sources.available(balance.balance());
    if (available < amount.amount()) {
      return Decision.reject(new InsufficientBalance(userId, amount, Money.of(available)));
    }
    context.followBalances(keys());
    long rest = amount.amount();
    for (PrefetchedOrder order : sources.topUps()) {
      long part = Math.min(rest, order.refundable());
      ChangeSequence.append(order, context);
      var update = new OrderUpdate(order, options, context);
      update.order().payOut(part);
      update.saveOrThrow();
      rest -= part;
    }
    return Decision.acceptAndRead(context, this, userId.value());
  }

  @Override
  public Balance read(StoreQueries queries, long resultId, Instant now) {
    return UserConverter.balance(requireVisible(queries.find(Table.BALANCES, resultId)));
  }
}

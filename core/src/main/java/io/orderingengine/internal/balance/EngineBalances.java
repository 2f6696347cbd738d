package io.orderingengine.internal.balance;

import io.orderingengine.balance.Balance;
import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.Balances;
import io.orderingengine.balance.StatementLine;
import io.orderingengine.exception.InvalidArgumentException;
import io.orderingengine.internal.balance.ChangeBalance.Direction;
import io.orderingengine.internal.catalog.TopUpProduct;
import io.orderingengine.internal.engine.command.CommandLookup;
import io.orderingengine.internal.engine.command.KeyedCommand;
import io.orderingengine.internal.engine.gateway.CommandGateway;
import io.orderingengine.internal.order.OrderChangeOptions;
import io.orderingengine.internal.order.OrderGateway;
import io.orderingengine.internal.user.UserConverter;
import io.orderingengine.order.Order;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import io.orderingengine.support.Require;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

public final class EngineBalances implements Balances {
  private final OrderGateway calls;
  private final CommandGateway gateway;
  private final Duration unpaidFor;
  private final @Nullable String reason;

  /** Creates the balances of an engine whose unpaid orders expire after {@code unpaidFor}. */
  public EngineBalances(OrderGateway calls, Duration unpaidFor) {
    this(calls, unpaidFor, null);
  }

  private EngineBalances(OrderGateway calls, Duration unpaidFor, @Nullable String reason) {
    this.calls = calls;
    gateway = calls.gateway();
    this.unpaidFor = unpaidFor;
    this.reason = reason;
  }

  @Override
  public Balances withReason(String reason) {
    return new EngineBalances(calls, unpaidFor, Require.text("reason", reason, Require.TEXT));
  }

  @Override
  public Outcome<Balance> topUp(UserId userId, Money amount) {
    return gateway.run(moveCommand(userId, amount, Direction.IN));
  }

  @Override
  public Outcome<Balance> topUp(UserId userId, Money amount, String key) {
    return gateway.run(moveCommand(userId, amount, Direction.IN), Require.key(key));
  }

  @Override
  public Outcome<Balance> withdraw(UserId userId, Money amount) {
    return gateway.run(moveCommand(userId, amount, Direction.OUT));
  }

  @Override
  public Outcome<Balance> withdraw(UserId userId, Money amount, String key) {
    return gateway.run(moveCommand(userId, amount, Direction.OUT), Require.key(key));
  }

  @Override
  public Outcome<Balance> transfer(UserId from, UserId to, Money amount, String key) {
    if (Require.present("from", from).equals(Require.present("to", to))) {
      throw new InvalidArgumentException("to", to, "must differ from the sender");
    }
    var transfer =
        new TransferBalance(
            moveCommand(from, amount, Direction.OUT), moveCommand(to, amount, Direction.IN));
    return gateway.run(transfer, Require.key(key));
  }

  @Override
  public Outcome<Order> placeTopUp(UserId userId, Money amount, String key) {
    requireMove(userId, amount);
    Require.key(key);
    return gateway.run(
        PlaceTopUp.KIND,
        call -> {
          ProductOptionRow option = TopUpProduct.option(gateway);
          return call.run(
              new KeyedCommand<>(new PlaceTopUp(userId, amount, option, unpaidFor, reason), key));
        });
  }

  @Override
  public Outcome<Balance> payOut(UserId userId, Money amount, String key) {
    requireMove(userId, amount);
    Require.key(key);
    OrderChangeOptions options =
        reason == null ? OrderChangeOptions.NONE : OrderChangeOptions.NONE.withReason(reason);
    CommandLookup<Balance> lookup =
        queries ->
            new KeyedCommand<>(
                new PayOut(userId, amount, PayoutSources.read(userId, amount, queries), options),
                key);
    return gateway.run(PayOut.KIND, call -> call.run(lookup));
  }

  private static void requireMove(UserId userId, Money amount) {
    Require.present("userId", userId);
    Require.positive("amount", Require.present("amount", amount).amount());
  }

  private ChangeBalance moveCommand(UserId userId, Money amount, Direction direction) {
    requireMove(userId, amount);
    return new ChangeBalance(userId, amount, direction, reason);
  }

  @Override
  public Optional<Balance> find(UserId userId) {
    Require.present("userId", userId);
    return gateway
        .reader()
        .find(queries -> queries.find(Table.BALANCES, userId.value()), UserConverter::balance);
  }

  @Override
  public Page<BalanceEntry> history(UserId userId, PageRequest request) {
    Require.present("userId", userId);
    return gateway
        .reader()
        .page(
            request,
            (queries, keyset) ->
                BalanceEntryReader.of(queries.balanceHistory(userId.value(), keyset), queries),
            entry -> new Position(entry.createdAt(), entry.id()),
            entry -> entry);
  }

  @Override
  public Page<StatementLine> statement(UserId userId, PageRequest request) {
    return new BalanceStatementReader(gateway.reader())
        .page(Require.present("userId", userId).value(), request);
  }
}

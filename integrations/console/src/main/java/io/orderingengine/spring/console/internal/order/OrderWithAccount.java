package io.orderingengine.spring.console.internal.order;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.value.Money;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An order with its account: the one source of the amounts that pages and exports share. */
public record OrderWithAccount(Order order, OrderAccount account) {
  /** Reads the accounts of a page of orders with one call. */
  public static Stream<OrderWithAccount> read(OrderingEngine engine, List<Order> orders) {
    Map<OrderId, OrderAccount> accounts =
        engine.orders().accounts(orders.stream().map(Order::id).toList());
    return orders.stream()
        .map(
            order -> new OrderWithAccount(order, Objects.requireNonNull(accounts.get(order.id()))));
  }

  /** Returns an amount of the account, or null if it is zero. */
  public @Nullable Money nonZero(Function<OrderAccount, Money> figure) {
    return MoneyFormat.nullIfZero(figure.apply(account));
  }

  /** Returns the part of the sale's refunds that has left the shop, or null if there is none. */
  public @Nullable Money refunded(OrderingEngine engine) {
    if (!account.refunds().isPositive()) {
      return null;
    }
    var money =
        new OrderMoney(
            order,
            engine.orders().history(order.id()),
            engine.payments().pendingRefunds(order.id()));
    Money left = Collections.min(List.of(money.refunded(), account.refunds()));
    return left.isPositive() ? left : null;
  }

  boolean isWrittenOff() {
    return account.writtenOff().isPositive();
  }
}

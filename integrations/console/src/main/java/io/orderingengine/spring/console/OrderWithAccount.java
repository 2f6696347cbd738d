package io.orderingengine.spring.console;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderAccount;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An order with its account: the one source of the amounts that pages and exports share.
 *
 * @param account null if the application's decorator does not forward {@code Orders.accounts}
 */
record OrderWithAccount(Order order, @Nullable OrderAccount account) {
  /** Reads the accounts of a page of orders with one call. */
  static Stream<OrderWithAccount> read(OrderingEngine engine, List<Order> orders) {
    try {
      Map<OrderId, OrderAccount> accounts =
          engine.orders().accounts(orders.stream().map(Order::id).toList());
      return orders.stream().map(order -> new OrderWithAccount(order, accounts.get(order.id())));
    } catch (UnsupportedOperationException notForwarded) {
      return orders.stream().map(order -> new OrderWithAccount(order, null));
    }
  }

  /** Renders what the application must forward, or returns null if all accounts are known. */
  static @Nullable Html notice(LocalizedHtml html, List<OrderWithAccount> orders) {
    return orders.stream().anyMatch(each -> each.account == null)
        ? html.hint(Message.NOT_FORWARDED)
        : null;
  }

  /** Returns an amount of the account, or null if it is unknown. */
  @Nullable Money amount(Function<OrderAccount, Money> figure) {
    return account == null ? null : figure.apply(account);
  }

  /** Returns an amount of the account, or null if it is unknown or zero. */
  @Nullable Money nonZero(Function<OrderAccount, Money> figure) {
    return account == null ? null : OrderDetails.nullIfZero(figure.apply(account));
  }

  boolean isWrittenOff() {
    return account != null && account.writtenOff().isPositive();
  }

  /**
   * Returns the refunds without units, or null unless they are certain to be a part of the
   * account's refunds. The order's own figure includes waivers and refunds that were never sent.
   */
  @Nullable Money refundedWithoutUnits() {
    return account == null
            || account.deducted().isPositive()
            || account.refunds().compareTo(order.refundedAmount()) < 0
        ? null
        : OrderDetails.nullIfZero(order.otherRefunds());
  }
}

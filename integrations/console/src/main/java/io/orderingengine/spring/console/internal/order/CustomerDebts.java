package io.orderingengine.spring.console.internal.order;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The orders for which a customer owes money, or which were written off.
 *
 * @param isComplete false if only the customer's newest orders were read
 */
public record CustomerDebts(List<OrderWithAccount> orders, boolean isComplete) {
  /** The number of a customer's orders among which amounts due are found. */
  public static final int MAX_SCANNED = 5_000;

  /** The search ends once the debts have this many items, so that they fit into memory. */
  private static final int MAX_ITEMS = 100_000;

  public static CustomerDebts read(OrderingEngine engine, UserId customer) {
    List<Order> debts = new ArrayList<>();
    int scanned = 0;
    Optional<PageRequest> next = Optional.of(PageRequest.newestFirst(PageRequest.MAX_SIZE));
    while (next.isPresent() && scanned < MAX_SCANNED && itemsOf(debts) < MAX_ITEMS) {
      Page<Order> page = engine.orders().page(OrderQuery.all().ofUser(customer), next.get());
      page.items().stream()
          .filter(OrderStates::isDebt)
          .limit(PageRequest.MAX_SIZE - debts.size())
          .forEach(debts::add);
      scanned += page.items().size();
      next = page.next();
    }

    return new CustomerDebts(
        debts.isEmpty() ? List.of() : OrderWithAccount.read(engine, debts).toList(),
        next.isEmpty());
  }

  private static long itemsOf(List<Order> orders) {
    return orders.stream().mapToLong(order -> order.items().size()).sum();
  }

  /** Returns what the shop pursues after chargebacks and double refunds, except of one order. */
  Money lostApartFrom(OrderId order) {
    return orders.stream()
        .filter(
            debt -> debt.order().status() != OrderStatus.PLACED && !debt.order().id().equals(order))
        .map(debt -> debt.account().outstanding())
        .reduce(Money.ZERO, Money::plus);
  }
}

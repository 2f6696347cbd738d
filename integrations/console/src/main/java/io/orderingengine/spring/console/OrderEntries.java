package io.orderingengine.spring.console;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.Balances;
import io.orderingengine.order.Order;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.util.List;
import java.util.stream.Stream;

/**
 * The balance entries of an order. The search reads the customer's entries forward from the time
 * the order was placed and, if there are many, also backward from the order's last change.
 *
 * @param areAll whether the search covered the whole period
 */
record OrderEntries(List<BalanceEntry> items, boolean areAll) {
  private static final int MOST = 500;

  static OrderEntries of(Order order, Balances balances) {
    var placed = new Position(order.createdAt(), 0);
    Page<BalanceEntry> first =
        balances.history(order.userId(), PageRequest.oldestFirst(MOST).after(placed));
    if (first.next().isEmpty()) {
      return new OrderEntries(only(order, first.items().stream()), true);
    }
    var changed = new Position(order.modifiedAt(), Long.MAX_VALUE);
    List<BalanceEntry> last =
        balances.history(order.userId(), PageRequest.newestFirst(MOST).after(changed)).items();
    return new OrderEntries(
        only(order, Stream.concat(first.items().stream(), last.stream()).distinct()),
        last.size() < MOST || first.items().contains(last.get(MOST - 1)));
  }

  private static List<BalanceEntry> only(Order order, Stream<BalanceEntry> entries) {
    return entries.filter(each -> order.id().equals(each.orderId())).toList();
  }
}

package io.orderingengine.contract.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.value.PageRequest;
import java.util.List;

/**
 * Checks that no order with {@code open_payments = 0} needs work, because a store may leave such
 * orders out of its lists. Uses only the public API: the audit shares its rule with the commands.
 */
public final class ClosedMarkInvariant {
  private ClosedMarkInvariant() {}

  /** Asserts that no marked order has anything to ship, to collect or to close. */
  public static void assertHolds(OrderingEngine engine, OrderingStore store) {
    List<OrderId> marked = marked(store);
    if (marked.isEmpty()) {
      return;
    }
    marked.forEach(id -> assertNeedsNoWork(engine, engine.orders().find(id).orElseThrow()));
    PageRequest page = PageRequest.newestFirst(PageRequest.MAX_SIZE);
    assertThat(engine.reports().reversedOrders(page).items())
        .as("reversed orders, which must not be marked as closed")
        .noneMatch(order -> marked.contains(order.id()));
  }

  public static List<OrderId> marked(OrderingStore store) {
    return StoreInvariants.rows(store.queries(), Table.ORDERS).stream()
        .filter(row -> Long.valueOf(0).equals(row.openPayments()))
        .map(row -> OrderId.of(row.id()))
        .toList();
  }

  private static void assertNeedsNoWork(OrderingEngine engine, Order order) {
    String of = " of order " + order.id() + ", which is marked as closed";
    assertThat(order.status()).as("status" + of).isNotEqualTo(OrderStatus.PLACED);
    assertThat(order.state()).as("state" + of).isNotEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(order.items()).as("units to ship" + of).allMatch(item -> item.toShip() == 0);
    assertThat(engine.payments().openPayments(order.id())).as("open payments" + of).isEmpty();
    long due = order.toPay().amount();
    if (due > 0) {
      assertThat(engine.orders().history(order.id()))
          .as("write-off" + of)
          .anyMatch(
              step -> step.type() == OrderHistoryType.WRITTEN_OFF && step.amount().amount() >= due);
    }
  }
}

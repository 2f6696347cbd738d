package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An order's items, and where their units are. Each verb also writes the changed items. Not
 * thread-safe.
 *
 * <p>Every unit is left to ship, with the customer, or returned. The shipping time is set only
 * while no unit is left to ship.
 */
final class OrderUnits {
  private final OrderLifecycle lifecycle;
  private List<OrderItemRow> items;
  private @Nullable Instant shippedAt;

  OrderUnits(OrderRows rows, OrderLifecycle lifecycle) {
    this.lifecycle = lifecycle;
    items = rows.items();
    shippedAt = rows.order().shippedAt();
  }

  /** Takes back units of an item, of which {@code toStock} are restocked. */
  void takeBack(
      OrderItemRow item,
      long units,
      long toStock,
      ReturnedItem.Origin origin,
      DecisionContext context) {
    OrderItemRow after = item.refund(units, toStock, context.now());
    if (origin == ReturnedItem.Origin.FROM_CUSTOMER) {
      after =
          after.withShipping(item.shipped(), item.unitsReturned(shippedAt) + units, context.now());
    }
    replace(item, after, context);
  }

  /** Adds units to an item's shipments; a negative number removes those of a voided shipment. */
  void ship(OrderItemRow item, long units, DecisionContext context) {
    replace(
        item,
        item.withShipping(item.unitsShipped(null) + units, item.unitsReturned(null), context.now()),
        context);
  }

  /** Stores the shipped and returned units that only the order's shipping time implied. */
  void itemizeShipment(OrderItemRow item, DecisionContext context) {
    replace(
        item,
        item.withShipping(
            item.unitsShipped(shippedAt), item.unitsReturned(shippedAt), context.now()),
        context);
  }

  /**
   * Sets {@code shipped_at}. Also sets {@code returned} to zero on items that were refunded before
   * shipping. If that column stayed null, their refunded units would count as customer returns.
   */
  void completeShipping(DecisionContext context) {
    for (OrderItemRow item : items) {
      if (item.refunded() > 0 && item.returned() == null) {
        replace(item, item.withShipping(item.shipped(), 0L, context.now()), context);
      }
    }
    shippedAt = context.now();
  }

  void resumeShipping() {
    shippedAt = null;
  }

  void shareDiscount(long[] shares, DecisionContext context) {
    List<OrderItemRow> repriced = new ArrayList<>();
    for (OrderItemRow item : items) {
      OrderItemRow after = item.withDiscountShare(shares[repriced.size()], context.now());
      context.update(Table.ORDER_ITEMS, item, after);
      repriced.add(after);
    }
    items = repriced;
  }

  private void replace(OrderItemRow item, OrderItemRow after, DecisionContext context) {
    context.update(Table.ORDER_ITEMS, item, after);
    items = items.stream().map(each -> each.id() == item.id() ? after : each).toList();
  }

  List<OrderItemRow> items() {
    return items;
  }

  @Nullable Instant shippedAt() {
    return shippedAt;
  }

  long valueOfReturnedUnits() {
    long sum = 0;
    for (OrderItemRow item : items) {
      sum += item.refundFor(item.refunded());
    }
    return sum;
  }

  long unitsToShip() {
    return lifecycle.status() == OrderStatus.CANCELLED
        ? 0
        : items.stream().mapToLong(item -> item.unitsToShip(shippedAt)).sum();
  }

  long unreturnedUnits() {
    long sum = 0;
    for (OrderItemRow item : items) {
      sum += unrefundedUnits(item);
    }
    return sum;
  }

  static long unrefundedUnits(OrderItemRow item) {
    return item.quantity() - item.refunded();
  }
}

package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spi.ItemExchangeRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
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
  private OrderExchanges exchanges;
  private @Nullable Instant shippedAt;

  OrderUnits(OrderRows rows, OrderExchanges exchanges, OrderLifecycle lifecycle) {
    this.exchanges = exchanges;
    this.lifecycle = lifecycle;
    items =
        exchanges.rows().isEmpty()
            ? rows.items()
            : rows.items().stream().sorted(Comparator.comparingInt(exchanges::indexOf)).toList();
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

  /** Adds the replacement for units that were just taken back from {@code old}. */
  void addReplacement(OrderItemRow old, OrderItemRow replacement, DecisionContext context) {
    long units = replacement.quantity();
    var row =
        new ItemExchangeRow(
            context.nextId(),
            old.orderId(),
            old.id(),
            replacement.id(),
            units,
            exchanges.valueOfNext(old, units),
            context.now());
    // A command reads an order with itemized shipping again after any change, and so finds the new
    // item.
    ship(item(old.id()), 0, context);
    context.insert(Table.ORDER_ITEMS, replacement);
    context.insert(Table.ITEM_EXCHANGES, row);
    items = Stream.concat(items.stream(), Stream.of(replacement)).toList();
    exchanges = exchanges.plus(row);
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

  OrderExchanges exchanges() {
    return exchanges;
  }

  OrderItemRow item(long id) {
    return items.stream().filter(item -> item.id() == id).findAny().orElseThrow();
  }

  /**
   * Returns the items of an option in the sequence in which they come back: the latest replacement
   * first.
   */
  List<OrderItemRow> itemsOf(long option) {
    return items.stream()
        .filter(item -> item.productDetailId() == option)
        .sorted(Comparator.comparingInt(exchanges::indexOf).reversed())
        .toList();
  }

  boolean hasRefundedUnits() {
    return items.stream().mapToLong(OrderItemRow::refunded).sum() > exchanges.units();
  }

  /** Returns the value of the units that came back and were not exchanged. */
  long valueOfReturnedUnits() {
    long sum = 0;
    for (OrderItemRow item : items) {
      sum += exchanges.refundedValue(item);
    }
    return sum;
  }

  /** Returns the price of the ordered units that came back, including exchanged ones. */
  long priceOfReturnedUnits() {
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

package io.orderingengine.internal.command.order;

import io.orderingengine.spi.ItemExchangeRow;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The exchanges of one order, which tell what its items are worth. Immutable.
 *
 * <p>Exchanged units pass their value to a replacement item. The value of an item's returned units
 * is therefore either refunded or passed on, and the refunds of a chain of exchanges add up to the
 * value of the first units.
 */
public record OrderExchanges(List<ItemExchangeRow> rows) {
  static final OrderExchanges NONE = new OrderExchanges(List.of());

  /** Returns false for nearly all orders without exchanges, which saves them a query. */
  static boolean arePossible(OrderRows order) {
    return order.items().stream().anyMatch(item -> item.unitPrice() == 0 && item.shipped() != null)
        && order.items().stream().anyMatch(item -> item.refunded() > 0);
  }

  /** Reads the exchanges of several orders, and returns a function that selects those of one. */
  public static Function<OrderRows, OrderExchanges> read(
      List<OrderRows> orders, StoreQueries queries) {
    List<OrderRows> possible = orders.stream().filter(OrderExchanges::arePossible).toList();
    List<ItemExchangeRow> all =
        OptionalTables.ofOrders(
            Table.ITEM_EXCHANGES, RowIds.of(possible, order -> order.order().id()), queries);
    return order -> all.isEmpty() ? NONE : select(order, all);
  }

  public static OrderExchanges read(OrderRows order, StoreQueries queries) {
    return arePossible(order) ? read(List.of(order), queries).apply(order) : NONE;
  }

  /** Matches by item, to omit the exchanges that were committed after the order was read. */
  private static OrderExchanges select(OrderRows order, List<ItemExchangeRow> all) {
    RowIds items = RowIds.of(order.items(), OrderItemRow::id);
    return new OrderExchanges(
        all.stream()
            .filter(row -> items.indexOf(row.replacementItemId()) >= 0)
            .sorted(
                Comparator.comparing(ItemExchangeRow::createdAt).thenComparing(ItemExchangeRow::id))
            .toList());
  }

  OrderExchanges plus(ItemExchangeRow row) {
    return new OrderExchanges(Stream.concat(rows.stream(), Stream.of(row)).toList());
  }

  public long units() {
    return rows.stream().mapToLong(ItemExchangeRow::quantity).sum();
  }

  /** Returns the index of the exchange that added the item, or -1 if the item was ordered. */
  int indexOf(OrderItemRow item) {
    for (int i = 0; i < rows.size(); i++) {
      if (rows.get(i).replacementItemId() == item.id()) {
        return i;
      }
    }
    return -1;
  }

  /** Returns the value of an item's first units. */
  public long valueOf(OrderItemRow item, long units) {
    int index = indexOf(item);
    return index < 0
        ? item.refundFor(units)
        : BigInteger.valueOf(rows.get(index).amount())
            .multiply(BigInteger.valueOf(units))
            .divide(BigInteger.valueOf(item.quantity()))
            .longValueExact();
  }

  /** Returns the value of the next units of an item that come back. */
  long valueOfNext(OrderItemRow item, long units) {
    return valueOf(item, item.refunded() + units) - valueOf(item, item.refunded());
  }

  /** Returns the value of an item's returned units that has not passed to a replacement. */
  long refundedValue(OrderItemRow item) {
    long value = valueOf(item, item.refunded());
    for (int i = 0; i < rows.size(); i++) {
      value -= rows.get(i).returnedItemId() == item.id() ? rows.get(i).amount() : 0;
    }
    return value;
  }
}

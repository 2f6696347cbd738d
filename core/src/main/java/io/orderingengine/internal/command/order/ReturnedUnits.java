package io.orderingengine.internal.command.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.command.Content;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.catalog.Stock;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Units of an order that come back: to stock, to the customer's limits, and out of the best
 * sellers.
 */
final class ReturnedUnits {
  private final List<ReturnedItem> lines;
  private final Map<Long, Units> byOption = new LinkedHashMap<>();

  /** Units of one option: all, and those that go back into stock. */
  private record Units(long all, long toStock) {
    static final Units NONE = new Units(0, 0);

    Units plus(Units other) {
      return new Units(all + other.all, toStock + other.toStock);
    }
  }

  ReturnedUnits(List<ReturnedItem> lines) {
    this.lines = lines;
    for (ReturnedItem line : lines) {
      var units = new Units(line.quantity(), line.restocked() ? line.quantity() : 0);
      byOption.merge(line.optionId().value(), units, Units::plus);
    }
  }

  void describe(Content content) {
    new TreeMap<>(byOption)
        .forEach((option, units) -> content.number(option).number(units.all).number(units.toStock));
    long kept =
        lines.stream()
            .mapToLong(line -> line.kept().amount())
            .reduce(0, (sum, more) -> sum + Math.min(more, Long.MAX_VALUE - sum));
    if (kept > 0) {
      content.text("kept").number(kept);
    }
  }

  void name(OrderRows order, RowKeys.Builder keys) {
    name(
        order.items().stream()
            .filter(item -> byOption.containsKey(item.productDetailId()))
            .toList(),
        keys);
  }

  /** Names the rows that the units of these items return to. */
  static void name(List<OrderItemRow> items, RowKeys.Builder keys) {
    keys.rows(Table.PRODUCT_OPTIONS, RowIds.of(items, OrderItemRow::productDetailId));
    CustomerLimits.name(items, keys);
  }

  /** Rejects more units than the order has left. Imported orders may repeat an option. */
  @Nullable Rejection checkQuantities(OrderFacts order) {
    for (Map.Entry<Long, Units> returned : byOption.entrySet()) {
      long option = returned.getKey();
      long units = returned.getValue().all;
      long left =
          order.items.stream()
              .filter(item -> item.productDetailId() == option)
              .mapToLong(ReturnedUnits::left)
              .sum();
      if (units > left) {
        return new TooManyReturned(OrderId.of(order.id()), ProductOptionId.of(option), units, left);
      }
    }
    return null;
  }

  /** Returns the items after the return. */
  List<OrderItemRow> takeBack(OrderFacts order, DecisionContext context) {
    List<OrderItemRow> items = order.items;
    Map<Long, Units> rest = new HashMap<>(byOption);
    List<OrderItemRow> after = new ArrayList<>(items);
    for (int i = 0; i < items.size(); i++) {
      OrderItemRow item = items.get(i);
      Units wanted = rest.getOrDefault(item.productDetailId(), Units.NONE);
      long units = Math.min(wanted.all, left(item));
      long toStock = Math.min(wanted.toStock, units);
      if (units > 0) {
        rest.put(item.productDetailId(), wanted.plus(new Units(-units, -toStock)));
        after.set(i, item.refund(units, toStock, context.now()));
        context.update(Table.ORDER_ITEMS, item, after.get(i));
        release(order, item, new Units(units, toStock), context);
      }
    }
    return after;
  }

  /** Returns what the shop keeps: of each line, at most what its own units are worth. */
  long kept(List<OrderItemRow> items) {
    Map<ProductOptionId, Long> counted = new HashMap<>();
    long kept = 0;
    for (ReturnedItem line : lines) {
      long units = counted.merge(line.optionId(), line.quantity(), Long::sum);
      long worth =
          worth(items, line.optionId(), units)
              - worth(items, line.optionId(), units - line.quantity());
      kept += Math.min(worth, line.kept().amount());
    }
    return kept;
  }

  /** Returns what the next units of an option are worth. */
  private static long worth(List<OrderItemRow> items, ProductOptionId option, long units) {
    long worth = 0;
    long rest = units;
    for (OrderItemRow item : items) {
      long taken = item.productDetailId() == option.value() ? Math.min(rest, left(item)) : 0;
      worth += item.refundFor(item.refunded() + taken) - item.refundFor(item.refunded());
      rest -= taken;
    }
    return worth;
  }

  static long left(OrderItemRow item) {
    return item.quantity() - item.refunded();
  }

  /** Releases all units of a cancelled order that were not returned before. */
  static void releaseAll(OrderFacts order, ChangeOptions options, DecisionContext context) {
    for (OrderItemRow item : order.items) {
      long units = left(item);
      release(order, item, new Units(units, options.restocks() ? units : 0), context);
      if (!options.restocks()) {
        new Stock(item.productDetailId(), context).writeOff(units, order.id(), options.reason());
      }
    }
  }

  private static void release(
      OrderFacts order, OrderItemRow item, Units returned, DecisionContext context) {
    long units = returned.all;
    Stock stock = new Stock(item.productDetailId(), context);
    stock.cancelShortage(Math.min(order.rows.reserved(item), units - returned.toStock));
    if (returned.toStock > 0) {
      stock.add(returned.toStock, order.id(), null);
    }
    CustomerLimits.giveBack(item, units, context);
    context.countSold(stock.row().productId(), -units, item.createdAt());
  }
}

package io.orderingengine.internal.command.order;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.Fingerprint;
import io.orderingengine.internal.command.catalog.StockEditor;
import io.orderingengine.order.AmbiguousReturn;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.ReturnedItem.Origin;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Processes the refunded or cancelled units of an order. Restocks or writes off the units, restores
 * the customer's purchase limits, and subtracts the units from the best-seller counts.
 */
final class ItemReturns {
  private final List<ReturnedItem> lines;
  private final Map<Group, Units> groups = new LinkedHashMap<>();

  private record Group(long option, @Nullable Origin origin) {
    static final Comparator<Group> ORDER =
        Comparator.comparingLong(Group::option)
            .thenComparing(Group::origin, Comparator.nullsLast(Comparator.naturalOrder()));
  }

  /** A number of returned units, and how many of them are restocked. */
  private record Units(long all, long toStock) {
    Units plus(Units other) {
      return new Units(all + other.all, toStock + other.toStock);
    }

    Units minus(Units other) {
      return new Units(all - other.all, toStock - other.toStock);
    }

    Units atMost(long units) {
      return new Units(Math.min(all, units), Math.min(toStock, units));
    }
  }

  ItemReturns(List<ReturnedItem> lines) {
    this.lines = lines;
    for (ReturnedItem line : lines) {
      var units = new Units(line.quantity(), line.restocked() ? line.quantity() : 0);
      groups.merge(new Group(line.optionId().value(), line.origin()), units, Units::plus);
    }
  }

  void describe(Fingerprint fingerprint) {
    for (Group group : groups.keySet().stream().sorted(Group.ORDER).toList()) {
      fingerprint.number(group.option).number(units(group).all).number(units(group).toStock);
      if (group.origin != null) {
        fingerprint.text(group.origin.name());
      }
    }
    long kept =
        lines.stream()
            .mapToLong(line -> line.kept().amount())
            .reduce(0, (sum, more) -> sum + Math.min(more, Long.MAX_VALUE - sum));
    if (kept > 0) {
      fingerprint.text("kept").number(kept);
    }
  }

  private Units units(Group group) {
    return Objects.requireNonNull(groups.get(group));
  }

  void addKeys(OrderRows order, RowKeys.Builder keys) {
    Set<Long> options = groups.keySet().stream().map(Group::option).collect(Collectors.toSet());
    addKeys(
        order.items().stream().filter(item -> options.contains(item.productDetailId())).toList(),
        keys);
  }

  /**
   * Adds the keys of the rows that change when these items are returned: the product options and
   * the purchase limit counters.
   */
  static void addKeys(List<OrderItemRow> items, RowKeys.Builder keys) {
    keys.rows(Table.PRODUCT_OPTIONS, RowIds.of(items, OrderItemRow::productDetailId));
    PurchaseLimits.addKeys(items, keys);
  }

  /**
   * Marks the requested units as refunded, or returns a rejection. Lines that specify an {@code
   * Origin} (returned by the customer, or never shipped) are processed first.
   */
  @Nullable Rejection refundUnits(OrderFacts order, DecisionContext context) {
    Comparator<Group> withOriginFirst = Comparator.comparing(group -> group.origin == null);
    for (Group group : groups.keySet().stream().sorted(withOriginFirst).toList()) {
      Rejection rejection = check(order, group);
      if (rejection != null) {
        return rejection;
      }
      Units rest = units(group);
      for (Origin origin : Origin.values()) {
        if (group.origin == null || group.origin == origin) {
          rest = refundUnits(order, new Group(group.option, origin), rest, context);
        }
      }
    }
    return null;
  }

  private @Nullable Rejection check(OrderFacts order, Group group) {
    Units units = units(group);
    long withCustomer =
        group.origin == Origin.NEVER_SHIPPED
            ? 0
            : available(order, group.option, Origin.FROM_CUSTOMER);
    long toShip =
        group.origin == Origin.FROM_CUSTOMER
            ? 0
            : available(order, group.option, Origin.NEVER_SHIPPED);
    OrderId orderId = OrderId.of(order.id());
    ProductOptionId optionId = ProductOptionId.of(group.option);
    if (units.all > withCustomer + toShip) {
      return new TooManyReturned(orderId, optionId, units.all, withCustomer + toShip);
    }
    boolean areAllAlike =
        units.all == withCustomer + toShip && (units.toStock == 0 || units.toStock == units.all);
    return withCustomer == 0 || toShip == 0 || areAllAlike
        ? null
        : new AmbiguousReturn(orderId, optionId, withCustomer, toShip);
  }

  private static long available(OrderFacts order, long option, Origin origin) {
    return order.units().itemsOf(option).stream()
        .mapToLong(item -> available(order, item, origin))
        .sum();
  }

  private static long available(OrderFacts order, OrderItemRow item, Origin origin) {
    long toShip = item.unitsToShip(order.units().shippedAt());
    return origin == Origin.NEVER_SHIPPED ? toShip : OrderUnits.unrefundedUnits(item) - toShip;
  }

  /**
   * Refunds the units in {@code wanted} from the order items that match {@code group}. Returns the
   * units that those items could not cover.
   */
  private static Units refundUnits(
      OrderFacts order, Group group, Units wanted, DecisionContext context) {
    Origin origin = Objects.requireNonNull(group.origin);
    Units rest = wanted;
    for (OrderItemRow item : order.units().itemsOf(group.option)) {
      Units units = rest.atMost(available(order, item, origin));
      if (units.all > 0) {
        rest = rest.minus(units);
        order.units().takeBack(item, units.all, units.toStock, origin, context);
        var stock = new StockEditor(item.productDetailId(), context);
        if (origin == Origin.FROM_CUSTOMER) {
          stock.restock(units.toStock, units.toStock, order.id());
        } else {
          stock.writeOff(units.all - units.toStock, order.id());
          stock.restock(units.toStock, 0, order.id());
        }
        reverseSale(item, units.all, stock);
      }
    }
    return rest;
  }

  /**
   * Returns the amount that the shop withholds from the refund. For each returned line, the shop
   * withholds at most the value of the returned units.
   */
  long withheldAmount(OrderUnits before, OrderUnits after) {
    Map<ProductOptionId, Long> counted = new HashMap<>();
    long kept = 0;
    for (ReturnedItem line : lines) {
      long units = counted.merge(line.optionId(), line.quantity(), Long::sum);
      long worth =
          refundValue(before, after, line.optionId(), units)
              - refundValue(before, after, line.optionId(), units - line.quantity());
      kept += Math.min(worth, line.kept().amount());
    }
    return kept;
  }

  /** Returns the value of the first units of an option that the command has taken back. */
  private static long refundValue(
      OrderUnits before, OrderUnits after, ProductOptionId option, long units) {
    long worth = 0;
    long rest = units;
    for (OrderItemRow item : before.itemsOf(option.value())) {
      long taken = Math.min(rest, after.item(item.id()).refunded() - item.refunded());
      worth += before.exchanges().valueOfNext(item, taken);
      rest -= taken;
    }
    return worth;
  }

  /**
   * Restocks or discards all units of a cancelled order that have not been refunded yet. If parcels
   * have come back, only their units can be discarded.
   */
  static void releaseAll(OrderFacts order, OrderChangeOptions options, DecisionContext context) {
    boolean hasShipped = order.hasShippedUnits();
    for (OrderItemRow item : order.units().items()) {
      long units = OrderUnits.unrefundedUnits(item);
      long reserved = order.rows().reserved(item);
      var stock = new StockEditor(item.productDetailId(), context);
      if (options.restocks()) {
        stock.restock(units, units - reserved, order.id());
      } else if (hasShipped) {
        stock.restock(reserved, 0, order.id());
        stock.discard(units - reserved, 0, order.id(), options.reason());
      } else {
        stock.discard(units, reserved, order.id(), options.reason());
      }
      reverseSale(item, units, stock);
    }
  }

  private static void reverseSale(OrderItemRow item, long units, StockEditor stock) {
    PurchaseLimits.restore(item, units, stock.context());
    stock.context().countSold(stock.row().productId(), -units, item.createdAt());
  }
}

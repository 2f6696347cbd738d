package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.engine.command.CachedRows;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.LaterReads;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.spi.CustomerLimitRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Enforces per-customer purchase limits on the items of one sale. Each customer has a counter of
 * remaining units per limited option. Orders decrement the counter, which never falls below zero,
 * and returns increment it. Options with a shared limit use one counter. If a limit changes, the
 * customer's next order adjusts the counter.
 *
 * @param options the option of each item
 */
public record PurchaseLimits(
    long user, List<CheckoutItem> items, List<ProductOptionRow> options, DecisionContext context) {

  /** Returns whether the user's counter for this option, if any, was read. If not, asks for it. */
  public static boolean isRead(long user, @Nullable ProductOptionRow option, LaterReads later) {
    RowKeys counter = counterKey(user, option);
    return counter == null || later.has(counter);
  }

  /** Adds the user's counter to the next read, if the cached option has a limit. */
  public static void anticipate(long user, ProductOptionId id, CachedRows cache, LaterReads later) {
    RowKeys counter = counterKey(user, cache.find(Table.PRODUCT_OPTIONS, id.value()));
    if (counter != null) {
      later.add(counter);
    }
  }

  private static @Nullable RowKeys counterKey(long user, @Nullable ProductOptionRow option) {
    Long counter = option == null ? null : option.limitCounterId();
    return counter == null ? null : RowKeys.builder().row(key(user, counter)).build();
  }

  private static UniqueKey<CustomerLimitRow> key(long user, long counter) {
    return Table.CUSTOMER_LIMITS.key(user, counter);
  }

  /**
   * The units that an order subtracts from one purchase limit counter.
   *
   * @param option the option that has the limit. If several options share the counter, this is the
   *     one with the lowest limit
   */
  private record RequestedUnits(ProductOptionRow option, long units) {
    long limit() {
      return Objects.requireNonNull(option.perCustomer());
    }

    RequestedUnits and(RequestedUnits other) {
      return new RequestedUnits(
          other.limit() < limit() ? other.option : option, units + other.units);
    }

    /**
     * Returns how many units the customer may still buy. {@code row} is null before the first
     * purchase.
     */
    long left(@Nullable CustomerLimitRow row) {
      return row == null ? limit() : Math.max(0, row.leftUnder(limit()));
    }

    /** Creates the counter row for the customer's first purchase. */
    CustomerLimitRow first(long id, long user, long counter, Instant now) {
      return new CustomerLimitRow(id, user, counter, limit(), limit() - units, now, now);
    }
  }

  private Map<Long, RequestedUnits> requestedUnits() {
    Map<Long, RequestedUnits> requested = Map.of();
    for (int i = 0; i < options.size(); i++) {
      Long counter = options.get(i).limitCounterId();
      if (counter != null) {
        requested = requested.isEmpty() ? new LinkedHashMap<>() : requested;
        requested.merge(
            counter,
            new RequestedUnits(options.get(i), items.get(i).quantity()),
            RequestedUnits::and);
      }
    }
    return requested;
  }

  /** Returns a rejection for each limit that the items exceed. */
  public List<Rejection> check() {
    List<Rejection> exceeded = new ArrayList<>(0);
    for (Map.Entry<Long, RequestedUnits> each : requestedUnits().entrySet()) {
      RequestedUnits requested = each.getValue();
      long left = requested.left(context.findUpdated(key(user, each.getKey())));
      if (requested.units > left) {
        exceeded.add(
            new CustomerLimitReached(
                ProductOptionId.of(requested.option.id()), requested.units, left));
      }
    }
    return exceeded;
  }

  /**
   * Subtracts the units from the customer's counters. Returns the ids of the customer's counter
   * rows, keyed by counter id.
   */
  public Map<Long, Long> consume() {
    Instant now = context.now();
    Map<Long, RequestedUnits> all = requestedUnits();
    Map<Long, Long> taken = all.isEmpty() ? Map.of() : new HashMap<>();
    all.forEach(
        (counter, requested) -> {
          CustomerLimitRow row = context.findUpdated(key(user, counter));
          long id = row == null ? context.nextId() : row.id();
          if (row == null) {
            context.insert(Table.CUSTOMER_LIMITS, requested.first(id, user, counter, now));
          } else {
            CustomerLimitRow after = row.taken(requested.units, requested.limit(), now);
            context.update(Table.CUSTOMER_LIMITS, row, after);
          }
          taken.put(counter, id);
        });
    return taken;
  }

  /** Adds the row keys of the purchase limit counters that these order items have decremented. */
  public static void addKeys(List<OrderItemRow> items, RowKeys.Builder keys) {
    List<Long> ids =
        items.stream().map(OrderItemRow::customerLimitId).filter(Objects::nonNull).toList();
    keys.rows(Table.CUSTOMER_LIMITS, RowIds.of(ids, Long::longValue));
  }

  public static void restore(OrderItemRow item, long units, DecisionContext context) {
    if (item.customerLimitId() != null) {
      CustomerLimitRow limit = context.get(Table.CUSTOMER_LIMITS, item.customerLimitId());
      context.update(Table.CUSTOMER_LIMITS, limit, limit.plus(units, context.now()));
    }
  }
}

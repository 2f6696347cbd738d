package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderConverter;
import io.orderingengine.internal.order.mapper.OrderLoader;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.support.Require;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads orders on behalf of the shop or of one user. Thread-safe.
 *
 * @param caller the user whose orders are visible, or null for the shop, which sees all orders
 */
public record OrderFinder(QueryGateway reader, @Nullable UserId caller) {

  /**
   * Looks up an order id with the given query, and returns that order if it is visible to the
   * caller.
   */
  public Optional<Order> find(Function<StoreQueries, Optional<Long>> id) {
    return reader.read(
        queries ->
            id.apply(queries)
                .map(found -> visible(found, queries))
                .map(rows -> shown(OrderConverter.order(rows, queries))));
  }

  /**
   * Finds the order that a checkout's key has created. Reads the order after the wait for
   * durability, so that an order that a failover has lost meanwhile is not found.
   */
  public Optional<Order> findByKey(UniqueKey<CommandKeyRow> key) {
    return reader
        .find(queries -> queries.find(key), CommandKeyRow::resultId)
        .flatMap(
            id -> {
              reader.awaitDurability();
              return find(queries -> Optional.of(id));
            });
  }

  /** Loads an order, if it exists and is visible to the caller. */
  public Optional<LoadedOrder> load(OrderId orderId, OrderSelection selection) {
    return load(RowIds.of(Require.present("orderId", orderId).value()), selection).stream()
        .findAny();
  }

  /** Loads the orders that exist and are visible to the caller, in any order. */
  public List<LoadedOrder> load(RowIds ids, OrderSelection selection) {
    return visible(reader.read(queries -> OrderLoader.load(ids, selection, queries)));
  }

  /** Loads the visible orders, and converts each with its public form. */
  public <R> List<R> loadAs(
      RowIds ids, OrderSelection selection, BiFunction<LoadedOrder, Order, R> view) {
    return OrderBatches.read(
            ids,
            reader,
            (batch, queries) ->
                visible(OrderLoader.load(batch, selection, queries)).stream()
                    .map(
                        loaded ->
                            view.apply(loaded, shown(OrderConverter.order(StoredOrder.of(loaded)))))
                    .toList())
        .toList();
  }

  /** Reads a page, which ends early if its orders have many items. */
  public Page<Order> pageOfStored(PageRequest request, QueryGateway.PageQuery<StoredOrder> query) {
    Page<StoredOrder> page =
        reader.page(request, query, OrderFinder::position, Function.identity());
    List<StoredOrder> found = page.items();
    long items = found.stream().mapToLong(order -> order.rows().items().size()).sum();
    Optional<PageRequest> next =
        items < Keyset.ORDER_ITEMS
            ? page.next()
            : Optional.of(request.after(position(found.get(found.size() - 1))));
    return new Page<>(found, next).map(order -> shown(OrderConverter.order(order)));
  }

  private static Position position(StoredOrder order) {
    return QueryGateway.position(order.rows().order());
  }

  /** Returns the ids without those of other users' orders. The shop needs no query for that. */
  public RowIds visible(RowIds orderIds, StoreQueries queries) {
    if (caller == null || orderIds.isEmpty()) {
      return orderIds;
    }
    List<OrderRow> own =
        queries.find(Table.ORDERS, orderIds).stream()
            .filter(row -> row.userId() == caller.value())
            .toList();
    return RowIds.of(own, OrderRow::id);
  }

  private List<LoadedOrder> visible(List<LoadedOrder> orders) {
    return orders.stream().filter(order -> isVisible(order.rows())).toList();
  }

  private @Nullable OrderRows visible(long orderId, StoreQueries queries) {
    OrderRows rows = queries.order(orderId);
    return rows != null && isVisible(rows) ? rows : null;
  }

  boolean isVisible(OrderRows rows) {
    return caller == null || rows.order().userId() == caller.value();
  }

  /** Returns the order as the caller may see it. The names of holds are the shop's own notes. */
  Order shown(Order order) {
    return caller == null || order.holds().isEmpty() ? order : OrderConverter.withoutHolds(order);
  }

  /** Checks the ids of a query for several orders. */
  public static RowIds idsOf(Collection<OrderId> orderIds) {
    Require.within(
        0, PageRequest.MAX_SIZE, "orderIds", Require.present("orderIds", orderIds).size());
    return RowIds.of(orderIds, id -> Require.present("orderIds", id).value());
  }
}

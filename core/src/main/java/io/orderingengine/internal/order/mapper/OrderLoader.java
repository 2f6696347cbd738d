package io.orderingengine.internal.order.mapper;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.OrderFactRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OrderSnapshot;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TablePresence;
import io.orderingengine.support.TransparentProxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Loads the rows of orders as of one moment. Lookups, histories, credit notes, taxes and accounts
 * are pure functions of these rows.
 *
 * <p>One {@linkplain StoreQueries#orderSnapshot request} reads the orders with their likely parts.
 * Each other part takes one query for all orders that may have rows in it. Every change of an order
 * changes its row, so that row is read first, and compared again after such queries.
 */
public final class OrderLoader {
  /**
   * The reads of an order that keeps changing, before the engine pauses and repeats the whole
   * query.
   */
  private static final int MAX_READS = 3;

  private OrderLoader() {}

  /** One order, and what to read of it. */
  public record Request(long id, OrderSelection selection) {}

  /** Returns an order, or null if it does not exist. */
  public static @Nullable LoadedOrder load(
      long id, OrderSelection selection, StoreQueries queries) {
    var request = new Request(id, selection);
    return load(List.of(request), queries).get(request);
  }

  /** Returns the orders that exist, in any order. */
  public static List<LoadedOrder> load(RowIds ids, OrderSelection selection, StoreQueries queries) {
    return List.copyOf(
        load(
                LongStream.of(ids.toArray()).mapToObj(id -> new Request(id, selection)).toList(),
                queries)
            .values());
  }

  /** Returns the orders that exist. Only those that change during the read are read again. */
  public static Map<Request, LoadedOrder> load(List<Request> requests, StoreQueries queries) {
    Map<Request, LoadedOrder> loaded = new LinkedHashMap<>();
    List<Request> open = requests;
    for (int reads = 0; !open.isEmpty(); reads++) {
      if (reads == MAX_READS) {
        throw conflict(open.get(0).id());
      }
      RowIds changed = readOnce(open, loaded, queries);
      open =
          changed.isEmpty()
              ? List.of()
              : open.stream()
                  .filter(each -> each.selection.isVerified() && changed.indexOf(each.id) >= 0)
                  .toList();
    }
    return loaded;
  }

  /**
   * Adds the parts to orders that a search has found, and keeps their sequence.
   *
   * @throws StoreConflictException if an order has changed since; the engine then repeats the
   *     search
   */
  public static List<LoadedOrder> complete(
      List<OrderRows> found, OrderSelection selection, StoreQueries queries) {
    List<LoadedOrder> orders =
        found.stream().map(rows -> new LoadedOrder(rows, selection)).toList();
    RowIds changed = addParts(orders, withoutParts(found), queries);
    if (!changed.isEmpty()) {
      throw conflict(changed.get(0));
    }
    return orders;
  }

  /** Reads one table without the orders' own rows, by order id. One query sees one moment. */
  public static <R extends OrderFactRow> Map<Long, List<R>> table(
      Table<R> table, RowIds ids, StoreQueries queries) {
    return OptionalTables.ofOrders(table, ids, queries).stream()
        .collect(Collectors.groupingBy(OrderFactRow::orderId));
  }

  private static RowIds readOnce(
      List<Request> requests, Map<Request, LoadedOrder> loaded, StoreQueries queries) {
    OrderSnapshot snapshot = snapshot(requests, queries);
    Map<Long, OrderRows> byId = new HashMap<>();
    snapshot.orders().forEach(rows -> byId.put(rows.order().id(), rows));
    List<LoadedOrder> orders = new ArrayList<>();
    for (Request request : requests) {
      OrderRows rows = byId.get(request.id);
      if (rows != null) {
        var order = new LoadedOrder(rows, request.selection);
        orders.add(order);
        loaded.put(request, order);
      }
    }
    return addParts(orders, snapshot, queries).and(snapshot.changed());
  }

  private static OrderSnapshot snapshot(List<Request> requests, StoreQueries queries) {
    OrderParts likely = OrderParts.NONE;
    for (Request request : requests) {
      likely = likely.and(request.selection.likely());
    }
    List<Table<? extends Row>> tables = new ArrayList<>();
    for (OrderPart part : likely.list()) {
      if (part.source.orderId() != null
          && OptionalTables.presenceOf(part.source.table(), queries) == TablePresence.PRESENT) {
        tables.add(part.source.table());
      }
    }
    RowIds ids = RowIds.of(requests, Request::id);
    if (!tables.isEmpty() && !TransparentProxy.mayFilter(queries)) {
      return queries.orderSnapshot(ids, tables);
    }
    if (ids.size() > 1) {
      return withoutParts(queries.orders(ids));
    }
    OrderRows only = queries.order(ids.get(0));
    return withoutParts(only == null ? List.of() : List.of(only));
  }

  private static OrderSnapshot withoutParts(List<OrderRows> orders) {
    return new OrderSnapshot(orders, Map.of(), RowIds.none());
  }

  /** Returns the ids of the orders that have changed during the queries of their parts. */
  private static RowIds addParts(
      List<LoadedOrder> orders, OrderSnapshot snapshot, StoreQueries queries) {
    OrderParts all = OrderParts.NONE;
    for (LoadedOrder order : orders) {
      all = all.and(order.parts);
    }
    Set<LoadedOrder> readLater = new HashSet<>();
    for (OrderPart part : all.list()) {
      List<LoadedOrder> wanting = new ArrayList<>(orders);
      wanting.removeIf(order -> !order.parts.contains(part) || !part.mayHaveRows.test(order));
      if (wanting.isEmpty()) {
        continue;
      }
      Function<LoadedOrder, List<? extends Row>> rows = part.source.in(snapshot);
      if (rows == null) {
        rows = part.source.query().read(wanting, queries);
        readLater.addAll(wanting);
      }
      for (int i = 0; rows != null && i < wanting.size(); i++) {
        wanting.get(i).add(part.source.table(), rows.apply(wanting.get(i)));
      }
    }
    readLater.removeIf(order -> !order.selection.isVerified());
    return readLater.isEmpty() ? RowIds.none() : changed(readLater, queries);
  }

  private static RowIds changed(Set<LoadedOrder> orders, StoreQueries queries) {
    Set<OrderRow> now =
        new HashSet<>(queries.find(Table.ORDERS, RowIds.of(orders, LoadedOrder::id)));
    return RowIds.of(
        orders.stream().filter(order -> !now.contains(order.row())).toList(), LoadedOrder::id);
  }

  private static StoreConflictException conflict(long orderId) {
    return new StoreConflictException("order " + orderId + " changed while it was read");
  }
}

package io.orderingengine.internal.order.mapper;

import io.orderingengine.exception.DamagedRowException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.spi.OrderFactRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OrderSnapshot;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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

  /** Returns an order, or null if it does not exist. */
  public static @Nullable LoadedOrder load(
      long id, OrderSelection selection, StoreQueries queries) {
    List<LoadedOrder> found = load(RowIds.of(id), selection, queries);
    return found.isEmpty() ? null : found.get(0);
  }

  /**
   * Returns the orders that exist, in any order. Only those that change during the read are read
   * again.
   */
  public static List<LoadedOrder> load(RowIds ids, OrderSelection selection, StoreQueries queries) {
    Map<Long, LoadedOrder> loaded = new TreeMap<>();
    RowIds open = ids;
    for (int reads = 0; !open.isEmpty(); reads++) {
      if (reads == MAX_READS) {
        throw conflict(open.get(0));
      }
      OrderSnapshot snapshot = snapshot(open, selection, queries);
      List<LoadedOrder> orders =
          snapshot.orders().stream().map(rows -> new LoadedOrder(rows, selection)).toList();
      orders.forEach(order -> loaded.put(order.id(), order));
      RowIds changed = addParts(orders, snapshot, queries).and(snapshot.changed());
      open = selection.isVerified() ? changed : RowIds.none();
    }
    return List.copyOf(loaded.values());
  }

  /**
   * Like {@link #load}, for a report, which must not omit an order.
   *
   * @throws DamagedRowException if an order exists, but has no payment or no items
   */
  public static List<LoadedOrder> loadAll(
      RowIds ids, OrderSelection selection, StoreQueries queries) {
    List<LoadedOrder> orders = load(ids, selection, queries);
    if (orders.size() < ids.size()) {
      RowIds found = RowIds.of(orders, LoadedOrder::id);
      RowIds missing =
          RowIds.of(LongStream.of(ids.toArray()).filter(id -> found.indexOf(id) < 0).toArray());
      for (OrderRow row : queries.find(Table.ORDERS, missing)) {
        if (queries.orderChunk(row.id() - 1, 1).stream()
            .noneMatch(whole -> whole.order().id() == row.id())) {
          throw DamagedRowException.ofOrder(row.id(), "it has no payment or no items", null);
        }
      }
    }
    return orders;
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
    return queries.ofOrders(table, ids).stream()
        .collect(Collectors.groupingBy(OrderFactRow::orderId));
  }

  private static OrderSnapshot snapshot(
      RowIds ids, OrderSelection selection, StoreQueries queries) {
    List<Table<? extends Row>> tables = new ArrayList<>();
    for (OrderPart part : selection.likely().list()) {
      if (part.source.orderId() != null) {
        tables.add(part.source.table());
      }
    }
    if (!tables.isEmpty()) {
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
      for (int i = 0; i < wanting.size(); i++) {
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

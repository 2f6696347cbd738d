package io.orderingengine.internal.order;

import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Splits many orders into batches, which are bounded by their rows as well as by their number. */
public final class OrderBatches {

  /** A single order, or a call with {@link #FEW} orders, can have more rows. */
  private static final int MAX_ROWS = 10_000;

  /** So few orders fit into memory at any size, and need no query for it. */
  private static final int FEW = Keyset.ORDER_ITEMS / Checkout.MAX_ITEMS;

  private OrderBatches() {}

  /** Returns the batches in ascending order. */
  public static List<RowIds> of(RowIds orders, StoreQueries queries) {
    return split(orders, queries::orderSizes);
  }

  /** Returns the batches in ascending order, and gives each query its own deadline. */
  public static List<RowIds> of(RowIds orders, QueryGateway reader) {
    return split(orders, chunk -> reader.read(queries -> queries.orderSizes(chunk)));
  }

  /** Reads the orders lazily, one batch at a time. */
  public static <R> Stream<R> read(
      RowIds orders, QueryGateway reader, BiFunction<RowIds, StoreQueries, List<R>> query) {
    return of(orders, reader).stream()
        .flatMap(batch -> reader.read(queries -> query.apply(batch, queries)).stream());
  }

  /** Returns as many items from the start of a list as fit into a batch, and at least one. */
  public static <T> List<T> first(List<T> items, ToLongFunction<T> order, StoreQueries queries) {
    RowIds orders = RowIds.of(items, order);
    return orders.size() <= FEW ? items : fitting(items, order, queries.orderSizes(orders));
  }

  private static List<RowIds> split(RowIds orders, Function<RowIds, Map<Long, Long>> readSizes) {
    if (orders.size() <= FEW) {
      return orders.isEmpty() ? List.of() : List.of(orders);
    }
    List<RowIds> batches = new ArrayList<>();
    for (RowIds chunk : orders.chunks().toList()) {
      Map<Long, Long> sizes = readSizes.apply(chunk);
      List<Long> rest = LongStream.of(chunk.toArray()).boxed().toList();
      while (!rest.isEmpty()) {
        List<Long> batch = fitting(rest, Long::longValue, sizes);
        batches.add(RowIds.of(batch, Long::longValue));
        rest = rest.subList(batch.size(), rest.size());
      }
    }
    return batches;
  }

  private static <T> List<T> fitting(
      List<T> items, ToLongFunction<T> order, Map<Long, Long> sizes) {
    long rows = 0;
    for (int i = 0; i < items.size(); i++) {
      rows += sizes.getOrDefault(order.applyAsLong(items.get(i)), 1L);
      if (rows > MAX_ROWS && i > 0) {
        return items.subList(0, i);
      }
    }
    return items;
  }
}

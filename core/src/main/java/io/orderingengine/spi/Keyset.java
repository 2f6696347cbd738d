package io.orderingengine.spi;

import io.orderingengine.value.Position;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A page request for keyset pagination over rows ordered by {@code created_at} and id.
 *
 * @param newestFirst whether the order is descending
 * @param after the position after which to start, or null for the beginning
 * @param limit the maximum number of rows, at least 1
 */
public record Keyset(boolean newestFirst, @Nullable Position after, int limit) {
  /** The number of items from which a page of orders is {@linkplain #isFull full}. */
  public static final int ORDER_ITEMS = 20_000;

  private static final Comparator<Position> OLDEST_FIRST =
      Comparator.comparing(Position::createdAt).thenComparingLong(Position::id);

  /** Sorts {@code rows} and returns the requested page. */
  public <R extends Row> List<R> page(Stream<R> rows) {
    return page(rows, row -> row);
  }

  /** Sorts {@code items} by the position of each item's row and returns the requested page. */
  public <T> List<T> page(Stream<T> items, Function<? super T, ? extends Row> row) {
    Comparator<Position> order = newestFirst ? OLDEST_FIRST.reversed() : OLDEST_FIRST;
    Function<T, Position> place = item -> place(row.apply(item));
    return items
        .filter(item -> after == null || order.compare(place.apply(item), after) > 0)
        .sorted(Comparator.comparing(place, order))
        .limit(limit)
        .toList();
  }

  /** Sorts the orders, and returns the requested page up to the order that makes it full. */
  public List<OrderRows> pageOfOrders(Stream<OrderRows> orders) {
    List<OrderRows> page = page(orders, OrderRows::order);
    int size = 0;
    for (long items = 0; size < page.size() && items < ORDER_ITEMS; size++) {
      items += page.get(size).items().size();
    }
    return page.subList(0, size);
  }

  /**
   * Returns whether more orders may follow a page, because it has reached the {@link #limit} or
   * {@link #ORDER_ITEMS}.
   */
  public boolean isFull(List<OrderRows> page) {
    return page.size() >= limit
        || page.stream().mapToLong(order -> order.items().size()).sum() >= ORDER_ITEMS;
  }

  private static Position place(Row row) {
    return new Position(row.createdAt(), row.id());
  }
}

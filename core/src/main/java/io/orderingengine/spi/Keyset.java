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

  private static Position place(Row row) {
    return new Position(row.createdAt(), row.id());
  }
}

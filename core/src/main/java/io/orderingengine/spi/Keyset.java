package io.orderingengine.spi;

import io.orderingengine.value.Position;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The part to read of a list that is ordered by {@code created_at} and id.
 *
 * @param newestFirst whether the order is descending
 * @param after the position after which to start, or null for the beginning
 * @param limit the maximum number of rows, at least 1
 */
public record Keyset(boolean newestFirst, @Nullable Position after, int limit) {
  private static final Comparator<Position> OLDEST_FIRST =
      Comparator.comparing(Position::createdAt).thenComparingLong(Position::id);

  /** This part of the rows, which come in any order. */
  public <R extends Row> List<R> page(Stream<R> rows) {
    return page(rows, row -> row);
  }

  /** Returns this part of items that come in any order, each at the position of its row. */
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

package io.orderingengine.internal.engine.gateway;

import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.Row;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Fills a page with results that the store cannot select, by reading ever larger pages of
 * candidates.
 */
public final class FilteredPage {
  private FilteredPage() {}

  public static <C, T> List<T> fill(
      Keyset wanted,
      Function<Keyset, List<C>> source,
      Function<C, Row> row,
      Function<List<C>, Stream<T>> matching) {
    List<T> found = new ArrayList<>();
    Keyset next = wanted;
    while (true) {
      List<C> candidates = source.apply(next);
      matching.apply(candidates).limit(wanted.limit() - found.size()).forEach(found::add);
      if (found.size() == wanted.limit() || candidates.size() < next.limit()) {
        return found;
      }
      Position last = QueryGateway.position(row.apply(candidates.get(candidates.size() - 1)));
      next = new Keyset(next.newestFirst(), last, Math.min(4 * next.limit(), PageRequest.MAX_SIZE));
    }
  }
}

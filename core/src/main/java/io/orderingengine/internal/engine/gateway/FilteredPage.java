package io.orderingengine.internal.engine.gateway;

import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.Row;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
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
    return fill(wanted, source, row, matching, FilteredPage::hasLimit, FilteredPage::hasLimit);
  }

  /** Fills a page that can be full before it reaches its limit, as can the pages of candidates. */
  public static <C, T> List<T> fill(
      Keyset wanted,
      Function<Keyset, List<C>> source,
      Function<C, Row> row,
      Function<List<C>, Stream<T>> matching,
      BiPredicate<Keyset, List<C>> areCandidatesFull,
      BiPredicate<Keyset, List<T>> isFull) {
    List<T> found = new ArrayList<>();
    Keyset next = wanted;
    while (true) {
      List<C> candidates = source.apply(next);
      matching.apply(candidates).limit(wanted.limit() - found.size()).forEach(found::add);
      if (isFull.test(wanted, found) || !areCandidatesFull.test(next, candidates)) {
        return found;
      }
      Position last = QueryGateway.position(row.apply(candidates.get(candidates.size() - 1)));
      int limit = Math.min(4 * candidates.size(), PageRequest.MAX_SIZE);
      next = new Keyset(next.newestFirst(), last, limit);
    }
  }

  private static boolean hasLimit(Keyset keyset, List<?> page) {
    return page.size() >= keyset.limit();
  }
}

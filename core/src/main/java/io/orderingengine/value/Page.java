package io.orderingengine.value;

import io.orderingengine.support.Require;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One page of a list. Immutable.
 *
 * @param items the items of this page, in the requested order. A page of orders ends early once
 *     they have 20,000 order items
 * @param next the request for the next page, or empty if this is the last page
 */
public record Page<T>(List<T> items, Optional<PageRequest> next) {
  /** Creates a page with an immutable copy of the items. */
  public Page {
    items = List.copyOf(Require.present("items", items));
    Require.present("next", next);
  }

  /** Returns a page with {@code conversion} applied to each item. */
  public <R> Page<R> map(Function<? super T, ? extends R> conversion) {
    return new Page<>(items.stream().<R>map(conversion).toList(), next);
  }

  /**
   * Returns a stream of all items of a list, fetching further pages on demand.
   *
   * <pre>{@code
   * Page.stream(PageRequest.oldestFirst(500), engine.catalog()::page)
   * }</pre>
   */
  public static <T> Stream<T> stream(PageRequest first, Function<PageRequest, Page<T>> list) {
    return Stream.iterate(
            Optional.of(list.apply(first)),
            Optional::isPresent,
            page -> page.flatMap(Page::next).map(list))
        .flatMap(page -> page.orElseThrow().items().stream());
  }
}

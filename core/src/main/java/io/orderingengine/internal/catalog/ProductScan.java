package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductMatch;
import io.orderingengine.catalog.ProductPage;
import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.SearchText;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.Stream;

/**
 * Answers a {@link ProductQuery} by reading the whole catalog, or the few products that it names.
 * Keeps only the matches up to the end of the requested page in memory. Not thread-safe.
 */
final class ProductScan {
  private static final PageRequest CHUNK = PageRequest.oldestFirst(500);

  private final ProductQuery query;
  private final Comparator<Candidate> order;
  private final PriorityQueue<Candidate> best;
  private long total;

  /** A match with its folded name, which is empty unless the query sorts by name. */
  private record Candidate(ProductMatch match, String name) {}

  ProductScan(ProductQuery query) {
    this.query = query;
    order = order(query.sort());
    best = new PriorityQueue<>(order.reversed());
  }

  private static Comparator<Candidate> order(ProductSort sort) {
    Comparator<Candidate> byId = Comparator.comparingLong(one -> one.match.product().id().value());
    Comparator<Candidate> byTime = Comparator.comparing(one -> one.match.product().createdAt());
    Comparator<Candidate> byPrice = Comparator.comparing(one -> one.match.lowestPrice());
    if (sort == ProductSort.NEWEST) {
      return byTime.thenComparing(byId).reversed();
    }
    if (sort == ProductSort.NAME) {
      return Comparator.comparing(Candidate::name).thenComparing(byId);
    }
    Comparator<Candidate> lowestFirst = byPrice.thenComparing(byId);
    return sort == ProductSort.LOWEST_PRICE ? lowestFirst : lowestFirst.reversed();
  }

  ProductPage in(Catalog catalog) {
    candidates(catalog).forEach(product -> query.match(product).ifPresent(this::add));
    List<ProductMatch> page =
        best.stream()
            .sorted(order)
            .skip((query.pageNumber() - 1L) * query.pageSize())
            .map(Candidate::match)
            .toList();
    return new ProductPage(page, query.pageNumber(), query.pageSize(), total);
  }

  private Stream<Product> candidates(Catalog catalog) {
    List<ProductId> ids = query.ids();
    return ids != null && ids.size() <= CHUNK.size()
        ? ids.stream().distinct().flatMap(id -> catalog.find(id).stream())
        : Page.stream(CHUNK, catalog::page);
  }

  private void add(ProductMatch match) {
    total++;
    boolean isByName = query.sort() == ProductSort.NAME;
    best.add(new Candidate(match, isByName ? SearchText.foldName(match.product().name()) : ""));
    if (best.size() > (long) query.pageNumber() * query.pageSize()) {
      best.remove();
    }
  }
}

package io.orderingengine.examples.shop;

import io.orderingengine.catalog.ProductQuery;
import io.orderingengine.catalog.ProductSort;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The search text, sorting and page of the product list. A request can omit each of them. */
record ProductSearch(@Nullable String q, @Nullable ProductSort sort, @Nullable Integer page) {
  private static final int PAGE_SIZE = 6;

  ProductQuery query() {
    return ProductQuery.all()
        .forSale()
        .containing(text())
        .sortedBy(sorting())
        .page(number(), PAGE_SIZE);
  }

  /** Returns the request parameters that show the same list again. */
  Map<String, Object> parameters() {
    return Map.of("q", text(), "sort", sorting().name(), "page", number());
  }

  private String text() {
    return Objects.requireNonNullElse(q, "");
  }

  private ProductSort sorting() {
    return Objects.requireNonNullElse(sort, ProductSort.NAME);
  }

  private int number() {
    return page == null ? 1 : Math.max(1, page);
  }
}

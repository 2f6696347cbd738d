package io.orderingengine.catalog;

import io.orderingengine.support.Require;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One numbered page of the results of a {@link ProductQuery}, with their total. Immutable. */
public final class ProductPage {
  private final List<ProductMatch> matches;
  private final int number;
  private final int size;
  private final long total;

  /** Creates a page with an immutable copy of the matches. */
  public ProductPage(List<ProductMatch> matches, int number, int size, long total) {
    this.matches = List.copyOf(Require.present("matches", matches));
    this.number = (int) Require.positive("number", number);
    this.size = (int) Require.positive("size", size);
    this.total = Require.notNegative("total", total);
  }

  /** Returns this page's products with their matching options. Empty beyond the last page. */
  public List<ProductMatch> matches() {
    return matches;
  }

  /** Returns this page's products, each with all of its options. */
  public List<Product> products() {
    return matches.stream().map(ProductMatch::product).toList();
  }

  /** Returns the requested page number, counted from 1. */
  public int number() {
    return number;
  }

  /** Returns the requested page size. The last page can have fewer products. */
  public int size() {
    return size;
  }

  /** Returns the number of pages, which is 0 if no product matches. */
  public long pageCount() {
    return total == 0 ? 0 : (total - 1) / size + 1;
  }

  /** Returns the number of matching products on all pages. */
  public long total() {
    return total;
  }

  @Override
  public String toString() {
    return "ProductPage[matches=%s, number=%s, size=%s, total=%s]"
        .formatted(matches, number, size, total);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ProductPage that && components().equals(that.components());
  }

  @Override
  public int hashCode() {
    return components().hashCode();
  }

  private List<?> components() {
    return List.of(matches, number, size, total);
  }
}

package io.orderingengine.catalog;

import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A product that a {@link ProductQuery} has found, with the options that match. Immutable. */
public final class ProductMatch {
  private final Product product;
  private final List<ProductOption> options;

  /**
   * Creates a match.
   *
   * @param options the product's matching options, at least one
   */
  public ProductMatch(Product product, List<ProductOption> options) {
    this.product = Require.present("product", product);
    this.options = List.copyOf(Require.present("options", options));
    Require.positive("options", options.size());
  }

  /** Returns the product with all of its options, including those that do not match. */
  public Product product() {
    return product;
  }

  /** Returns the options that meet all conditions, in the order in which they were added. */
  public List<ProductOption> options() {
    return options;
  }

  /** Returns the lowest price of the matching options, as in "from 19.99". */
  public Money lowestPrice() {
    return options.stream().map(ProductOption::price).min(Comparator.naturalOrder()).orElseThrow();
  }

  @Override
  public String toString() {
    return "ProductMatch[product=%s, options=%s]".formatted(product, options);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof ProductMatch that
        && product.equals(that.product)
        && options.equals(that.options);
  }

  @Override
  public int hashCode() {
    return Objects.hash(product, options);
  }
}

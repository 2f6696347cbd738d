package io.orderingengine.benchmarks.shop;

import java.util.List;

/** What a product's page shows. */
public record ProductView(String brand, String name, List<Option> options) {
  /** One of the product's options. */
  public record Option(long sku, String value, long price, long stock, boolean isForSale) {}

  /** Returns whether the page offers a SKU at its seeded price. */
  public boolean offers(long sku) {
    long price = SeedData.price((int) (sku - SeedData.id(0)));
    return options.stream()
        .anyMatch(
            each -> each.sku == sku && each.price == price && each.isForSale && each.stock > 0);
  }
}

package io.orderingengine.contract.catalog;

import org.junit.jupiter.api.Nested;

/** The tests of products, their search, and purchase limits. */
public abstract class CatalogContracts {

  @Nested
  class Catalog extends CatalogContract {}

  @Nested
  class ProductQuery extends ProductQueryContract {}

  @Nested
  class PurchaseLimits extends PurchaseLimitsContract {}
}

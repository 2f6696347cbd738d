package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.value.Money;
import java.util.Comparator;

/** Converts the rows of products, options and their stock to the types of the public API. */
final class CatalogConverter {
  /**
   * The order in which options were added. Ids only break ties, as each engine has its own block.
   */
  static final Comparator<ProductOptionRow> OPTION_ORDER =
      Comparator.comparing(ProductOptionRow::createdAt).thenComparingLong(ProductOptionRow::id);

  private CatalogConverter() {}

  static StockEntry stockEntry(StockAdjustmentRow row) {
    return new StockEntry(row.id(), row.units(), row.orderId(), row.reason(), row.createdAt());
  }

  /** Converts an order item to the stock entry for the units sold. */
  static StockEntry stockEntry(OrderItemRow row) {
    return new StockEntry(row.id(), -row.quantity(), row.orderId(), null, row.createdAt());
  }

  static Product product(ProductRows rows) {
    ProductRow row = rows.product();
    return new Product(
        ProductId.of(row.id()),
        row.brand(),
        row.name(),
        row.externalId(),
        row.createdAt(),
        row.modifiedAt(),
        rows.options().stream().sorted(OPTION_ORDER).map(CatalogConverter::productOption).toList());
  }

  static ProductOption productOption(ProductOptionRow row) {
    return new ProductOption(
        ProductOptionId.of(row.id()),
        ProductId.of(row.productId()),
        row.optionValue(),
        Money.of(row.price()),
        row.stock(),
        row.onSale(),
        row.externalId(),
        row.createdAt(),
        row.modifiedAt(),
        row.perCustomer(),
        row.limitOptionId() == null ? null : ProductOptionId.of(row.limitOptionId()));
  }
}

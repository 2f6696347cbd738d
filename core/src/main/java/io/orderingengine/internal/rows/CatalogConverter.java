package io.orderingengine.internal.rows;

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
public final class CatalogConverter {
  /**
   * The order in which options were added. Ids only break ties, as each engine has its own block.
   */
  public static final Comparator<ProductOptionRow> OPTION_ORDER =
      Comparator.comparing(ProductOptionRow::createdAt).thenComparingLong(ProductOptionRow::id);

  private CatalogConverter() {}

  public static StockEntry stockEntry(StockAdjustmentRow row) {
    return new StockEntry(row.id(), row.units(), row.orderId(), row.reason(), row.createdAt());
  }

  /** Converts an order item to the stock entry for the units sold. */
  public static StockEntry stockEntry(OrderItemRow row) {
    return new StockEntry(row.id(), -row.quantity(), row.orderId(), null, row.createdAt());
  }

  public static Product product(ProductRows rows) {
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

  public static ProductOption productOption(ProductOptionRow row) {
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

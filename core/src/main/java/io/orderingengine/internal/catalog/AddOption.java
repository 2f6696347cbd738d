package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductNotFound;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds an option to a product.
 *
 * @param last the product's last option when the call began, or null if none was found
 */
record AddOption(ProductId productId, NewProductOption option, @Nullable ProductOptionRow last)
    implements IdempotentCommand<ProductOption> {
  static final String KIND = "add-option";

  /** Reads the product's last option, and returns the command. */
  static AddOption lookUp(ProductId productId, NewProductOption option, StoreQueries queries) {
    ProductRows rows = queries.product(productId.value());
    List<ProductOptionRow> options = rows == null ? List.of() : rows.options();
    return new AddOption(
        productId, option, options.stream().max(CatalogConverter.OPTION_ORDER).orElse(null));
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    fingerprint.number(productId.value());
    NewOptionWriter.describe(option, fingerprint);
  }

  @Override
  public RowKeys keys() {
    RowKeys.Builder keys = RowKeys.builder().row(Table.PRODUCTS, productId.value());
    return NewOptionWriter.assignedIds(option).addKeys(keys).build();
  }

  @Override
  public Decision<ProductOption> decide(DecisionContext context) {
    ProductRow product = SellableRows.find(Table.PRODUCTS, productId.value(), context);
    if (product == null) {
      return Decision.reject(new ProductNotFound(productId));
    }
    Rejection taken = NewOptionWriter.assignedIds(option).checkUnused(context);
    if (taken != null) {
      return Decision.reject(taken);
    }
    context.guard(Table.PRODUCTS, product); // the option stores a copy of the product name
    ProductOptionRow row = NewOptionWriter.insert(product, option, last, context);
    return Decision.accept(context, CatalogConverter.productOption(row), row.id());
  }

  @Override
  public ProductOption read(StoreQueries queries, long resultId, Instant now) {
    return CatalogConverter.productOption(
        requireVisible(queries.find(Table.PRODUCT_OPTIONS, resultId)));
  }
}

package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.ReadBackCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;

/** Renames an option, and updates the item name that new orders copy. */
record RenameOption(ProductOptionId id, String value) implements ReadBackCommand<ProductOption> {
  @Override
  public String kind() {
    return "rename-option";
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder().row(Table.PRODUCT_OPTIONS, id.value()).build();
  }

  @Override
  public Decision<ProductOption> decide(DecisionContext context) {
    ProductOptionRow option = context.find(Table.PRODUCT_OPTIONS, id.value());
    if (option == null) {
      return Decision.reject(new ProductOptionNotFound(id));
    }
    if (!context.later().has(RowKeys.builder().row(Table.PRODUCTS, option.productId()).build())) {
      return Decision.needsRows();
    }
    ProductRow product = context.get(Table.PRODUCTS, option.productId());
    // The option stores a copy of the product's name, so the product must not change concurrently.
    context.guard(Table.PRODUCTS, product);
    if (option.optionValue().equals(value)) {
      context.guard(Table.PRODUCT_OPTIONS, option);
    } else {
      ProductOptionRow after = option.withValue(value, product.itemName(value), context.now());
      context.update(Table.PRODUCT_OPTIONS, option, after);
      context.emit(EventType.PRODUCT_RENAMED, product.id(), 0, 0);
    }
    return Decision.acceptAndRead(context, this, option.id());
  }

  @Override
  public ProductOption read(StoreQueries queries, long resultId, Instant now) {
    return CatalogConverter.productOption(
        requireVisible(queries.find(Table.PRODUCT_OPTIONS, resultId)));
  }
}

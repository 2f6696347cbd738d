package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductNotFound;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.ChangeExternalId;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Changes or clears the external id of a product. */
record ChangeProductExternalId(long id, @Nullable String externalId)
    implements ChangeExternalId<ProductRow, Product> {
  @Override
  public Table<ProductRow> table() {
    return Table.PRODUCTS;
  }

  @Override
  public Rejection notFound() {
    return new ProductNotFound(ProductId.of(id));
  }

  @Override
  public void write(ProductRow row, DecisionContext context) {
    context.update(
        table(),
        row,
        new ProductRow(
            row.id(), row.brand(), row.name(), externalId, row.createdAt(), context.now()));
    context.emit(EventType.PRODUCT_RENAMED, id, 0, 0);
  }

  @Override
  public Product read(StoreQueries queries, long resultId, Instant now) {
    return CatalogConverter.product(requireVisible(queries.product(resultId)));
  }
}

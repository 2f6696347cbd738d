package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.AssignedIds;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds a product with its options. */
record AddProduct(NewProduct product) implements IdempotentCommand<Product> {
  @Override
  public String kind() {
    return "add-product";
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    fingerprint.text(product.brand()).text(product.name()).text(product.externalId());
    product.options().forEach(option -> NewOptionWriter.describe(option, fingerprint));
    assignedIds().describe(fingerprint);
  }

  private AssignedIds assignedIds() {
    long id = product.id() == null ? 0 : product.id().value();
    return new AssignedIds(Table.PRODUCTS, id, product.externalId());
  }

  @Override
  public RowKeys keys() {
    RowKeys.Builder keys = assignedIds().addKeys(RowKeys.builder());
    product.options().forEach(option -> NewOptionWriter.assignedIds(option).addKeys(keys));
    return keys.build();
  }

  @Override
  public int estimatedRows(RowKeys keys) {
    return 2 + NewOptionWriter.ROWS_PER_OPTION * product.options().size();
  }

  @Override
  public Decision<Product> decide(DecisionContext context) {
    return Stream.concat(
            Stream.of(assignedIds()), product.options().stream().map(NewOptionWriter::assignedIds))
        .flatMap(ids -> Stream.ofNullable(ids.checkUnused(context)))
        .findFirst()
        .map(Decision::<Product>reject)
        .orElseGet(() -> add(context));
  }

  private Decision<Product> add(DecisionContext context) {
    Instant now = context.now();
    long id = assignedIds().idOrNext(context);
    var row = new ProductRow(id, product.brand(), product.name(), product.externalId(), now, now);
    context.insert(Table.PRODUCTS, row);
    context.emit(EventType.PRODUCT_ADDED, id, 0, 0);
    List<ProductOptionRow> options = new ArrayList<>();
    ProductOptionRow last = null;
    for (NewProductOption option : product.options()) {
      last = NewOptionWriter.insert(row, option, last, context);
      options.add(last);
    }
    return Decision.accept(context, CatalogConverter.product(new ProductRows(row, options)), id);
  }

  @Override
  public Product read(StoreQueries queries, long resultId, Instant now) {
    return CatalogConverter.product(requireVisible(queries.product(resultId)));
  }

  @Override
  public Map<Long, Product> readAll(StoreQueries queries, RowIds resultIds, Instant now) {
    return queries.productsById(resultIds).stream()
        .collect(Collectors.toMap(rows -> rows.product().id(), CatalogConverter::product));
  }
}

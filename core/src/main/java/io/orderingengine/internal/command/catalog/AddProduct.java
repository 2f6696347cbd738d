package io.orderingengine.internal.command.catalog;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.ChosenIds;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.Fingerprint;
import io.orderingengine.internal.command.FromRows;
import io.orderingengine.internal.command.RepeatableCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Adds a product with its options. */
public record AddProduct(NewProduct product) implements RepeatableCommand<Product> {
  @Override
  public String kind() {
    return "add-product";
  }

  @Override
  public void describe(Fingerprint content) {
    content.text(product.brand()).text(product.name()).text(product.externalId());
    product.options().forEach(option -> OptionRows.describe(option, content));
    chosen().describe(content);
  }

  private ChosenIds chosen() {
    long id = product.id() == null ? 0 : product.id().value();
    return new ChosenIds(Table.PRODUCTS, id, product.externalId());
  }

  @Override
  public RowKeys keys() {
    RowKeys.Builder keys = chosen().name(RowKeys.builder());
    product.options().forEach(option -> OptionRows.chosen(option).name(keys));
    return keys.build();
  }

  @Override
  public int rows(RowKeys keys) {
    return 2 + OptionRows.COUNT * product.options().size();
  }

  @Override
  public Decision<Product> decide(DecisionContext context) {
    return Stream.concat(Stream.of(chosen()), product.options().stream().map(OptionRows::chosen))
        .flatMap(ids -> Stream.ofNullable(ids.taken(context)))
        .findFirst()
        .map(Decision::<Product>reject)
        .orElseGet(() -> add(context));
  }

  private Decision<Product> add(DecisionContext context) {
    Instant now = context.now();
    long id = chosen().idOr(context);
    var row = new ProductRow(id, product.brand(), product.name(), product.externalId(), now, now);
    context.insert(Table.PRODUCTS, row);
    context.emit(EventType.PRODUCT_ADDED, id, 0, 0);
    List<ProductOptionRow> options = new ArrayList<>();
    for (NewProductOption option : product.options()) {
      options.add(OptionRows.insert(row, option, context));
    }
    return context.accept(FromRows.product(new ProductRows(row, options)), id);
  }

  @Override
  public Product read(StoreQueries queries, long resultId, Instant now) {
    return FromRows.product(visible(queries.product(resultId)));
  }
}

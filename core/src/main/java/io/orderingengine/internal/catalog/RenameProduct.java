package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.Product;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.ReadBackCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Changes a product's name or brand. Also updates each option's item name, which is copied into new
 * orders.
 *
 * @param prefetched the product and its options, read before the command runs. If an option is
 *     added after that read, it keeps the old name, and the caller must run the command again.
 * @param name the new name, or null to keep the current name
 * @param brand the new brand, or null to keep the current brand
 */
record RenameProduct(ProductRows prefetched, @Nullable String name, @Nullable String brand)
    implements ReadBackCommand<Product> {
  static final String KIND = "rename-product";

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public boolean needsFreshRows() {
    return true;
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder()
        .row(Table.PRODUCTS, prefetched.product().id())
        .rows(Table.PRODUCT_OPTIONS, RowIds.of(prefetched.options(), ProductOptionRow::id))
        .build();
  }

  @Override
  public Decision<Product> decide(DecisionContext context) {
    long id = prefetched.product().id();
    ProductRow before = context.get(Table.PRODUCTS, id);
    String nextName = name == null ? before.name() : name;
    String nextBrand = brand == null ? before.brand() : brand;
    ProductRow after = before.renamed(nextBrand, nextName, context.now());
    if (before.name().equals(nextName) && before.brand().equals(nextBrand)) {
      context.guard(Table.PRODUCTS, before);
    } else {
      context.update(Table.PRODUCTS, before, after);
      context.emit(EventType.PRODUCT_RENAMED, id, 0, 0);
    }
    for (ProductOptionRow each : prefetched.options()) {
      ProductOptionRow option = context.get(Table.PRODUCT_OPTIONS, each.id());
      String next = after.itemName(option.optionValue());
      if (next.equals(option.itemName())) {
        context.guard(Table.PRODUCT_OPTIONS, option);
      } else {
        context.update(Table.PRODUCT_OPTIONS, option, option.withItemName(next, context.now()));
      }
    }
    return Decision.acceptAndRead(context, this, id);
  }

  @Override
  public Product read(StoreQueries queries, long resultId, Instant now) {
    return CatalogConverter.product(requireVisible(queries.product(resultId)));
  }
}

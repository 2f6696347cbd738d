package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.ReadBackCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.StoredSubtype;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sets or removes a per-customer purchase limit that the given options share. The lowest option id
 * identifies the limit, so the same set of options always uses the same counters. Does nothing if
 * the limit is unchanged.
 *
 * @param ids the option ids in ascending order
 * @param units the limit, or null to remove it
 */
record SetPurchaseLimit(List<ProductOptionId> ids, @Nullable Long units)
    implements ReadBackCommand<List<ProductOption>> {
  @Override
  public String kind() {
    return "limit-options";
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder().rows(Table.PRODUCT_OPTIONS, rowIds()).build();
  }

  private RowIds rowIds() {
    return RowIds.of(ids, ProductOptionId::value);
  }

  @Override
  public Decision<List<ProductOption>> decide(DecisionContext context) {
    long first = ids.get(0).value();
    Long shared = units == null || ids.size() == 1 ? null : (Long) first;
    for (ProductOptionId id : ids) {
      ProductOptionRow row = SellableRows.find(Table.PRODUCT_OPTIONS, id.value(), context);
      if (row == null) {
        return Decision.reject(new ProductOptionNotFound(id));
      }
      boolean isSame =
          Objects.equals(row.perCustomer(), units) && Objects.equals(row.limitOptionId(), shared);
      if (isSame) {
        context.guard(Table.PRODUCT_OPTIONS, row);
      } else {
        context.update(Table.PRODUCT_OPTIONS, row, row.withLimit(units, shared, context.now()));
        context.emit(EventType.STOCK_ADJUSTED, StoredSubtype.LIMIT_CHANGED, row.id());
      }
    }
    return Decision.acceptAndRead(context, this, first);
  }

  @Override
  public List<ProductOption> read(StoreQueries queries, long resultId, Instant now) {
    List<ProductOptionRow> found = queries.find(Table.PRODUCT_OPTIONS, rowIds());
    return requireVisible(found.size() == ids.size() ? found : null).stream()
        .sorted(Comparator.comparingLong(ProductOptionRow::id))
        .map(CatalogConverter::productOption)
        .toList();
  }
}

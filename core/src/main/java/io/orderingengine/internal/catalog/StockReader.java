package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.engine.gateway.FilteredPage;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.spi.IncomingStockRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads an option's stock, and merges its adjustments and its sales into one history. Thread-safe.
 */
public final class StockReader {
  private final QueryGateway reader;

  public StockReader(QueryGateway reader) {
    this.reader = reader;
  }

  /** Takes a snapshot only after a conflict, so that steady changes cannot starve the read. */
  public Optional<StockLevel> level(ProductOptionId id) {
    Function<StoreQueries, Optional<StockLevel>> query =
        queries -> Optional.ofNullable(StockEditor.level(id.value(), queries));
    return reader.read(
        queries -> {
          try {
            return query.apply(queries);
          } catch (StoreConflictException changed) {
            if (reader.isJoined()) {
              throw changed;
            }
            return reader.readAtOneMoment(query);
          }
        });
  }

  public Map<ProductOptionId, Long> incoming(RowIds options) {
    return reader.read(queries -> IncomingStock.find(options, queries)).stream()
        .filter(row -> row.units() > 0)
        .collect(
            Collectors.toUnmodifiableMap(
                row -> ProductOptionId.of(row.productDetailId()), IncomingStockRow::units));
  }

  public Page<StockEntry> history(ProductOptionId id, PageRequest request) {
    return reader.page(
        request,
        (queries, wanted) ->
            FilteredPage.fill(
                wanted,
                next ->
                    next.page(
                        Stream.<Row>concat(
                            queries.stockAdjustments(id.value(), next).stream(),
                            queries.orderItems(id.value(), next).stream())),
                row -> row,
                rows -> rows.stream().filter(row -> !StockEditor.isOnlyWriteOff(row))),
        QueryGateway::position,
        StockReader::stockEntry);
  }

  private static StockEntry stockEntry(Row row) {
    return row instanceof OrderItemRow item
        ? CatalogConverter.stockEntry(item)
        : CatalogConverter.stockEntry((StockAdjustmentRow) row);
  }
}

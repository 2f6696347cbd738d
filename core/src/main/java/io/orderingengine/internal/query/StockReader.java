package io.orderingengine.internal.query;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.internal.gateway.QueryGateway;
import io.orderingengine.internal.rows.RowConverter;
import io.orderingengine.internal.rows.StockEditor;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads an option's stock, and merges its adjustments and its sales into one history. Thread-safe.
 */
public final class StockReader {
  private final QueryGateway reader;

  public StockReader(QueryGateway reader) {
    this.reader = reader;
  }

  public Optional<StockLevel> level(ProductOptionId id) {
    return reader.find(queries -> queries.stock(id.value()), StockEditor::level);
  }

  public Page<StockEntry> history(ProductOptionId id, PageRequest request) {
    return reader.pageOf(
        request,
        (queries, keyset) ->
            keyset.page(
                Stream.concat(
                    queries.stockAdjustments(id.value(), keyset).stream(),
                    queries.orderItems(id.value(), keyset).stream())),
        QueryGateway::position,
        rows ->
            rows.stream()
                .filter(row -> !StockEditor.isOnlyWriteOff(row))
                .map(StockReader::stockEntry)
                .toList());
  }

  private static StockEntry stockEntry(Row row) {
    return row instanceof OrderItemRow item
        ? RowConverter.stockEntry(item)
        : RowConverter.stockEntry((StockAdjustmentRow) row);
  }
}

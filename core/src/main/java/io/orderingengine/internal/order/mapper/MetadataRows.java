package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.order.model.Metadata;
import io.orderingengine.spi.OrderMetadataRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** The stored metadata of one order, including the rows of removed keys. Immutable. */
public record MetadataRows(long orderId, List<OrderMetadataRow> rows) {

  /**
   * Reads the rows of these orders with one query, and returns a function that selects those of
   * one.
   */
  public static LongFunction<MetadataRows> read(RowIds orderIds, StoreQueries queries) {
    Map<Long, List<OrderMetadataRow>> rows =
        OrderLoader.table(Table.ORDER_METADATA, orderIds, queries);
    return id -> new MetadataRows(id, rows.getOrDefault(id, List.of()));
  }

  /** Inserts the metadata of a new order. */
  public static void insert(long orderId, Map<String, String> entries, DecisionContext context) {
    entries.forEach(
        (key, value) ->
            context.insert(
                Table.ORDER_METADATA,
                new OrderMetadataRow(context.nextId(), orderId, key, value, context.now())));
  }

  private static OrderMetadataRow with(
      OrderMetadataRow row, @Nullable String key, @Nullable String value) {
    return new OrderMetadataRow(row.id(), row.orderId(), key, value, row.createdAt());
  }

  public RowKeys.Builder addKeys(RowKeys.Builder keys) {
    return keys.rows(Table.ORDER_METADATA, RowIds.of(rows, OrderMetadataRow::id));
  }

  /** Returns these rows as the command has read them. */
  public MetadataRows current(DecisionContext context) {
    return new MetadataRows(
        orderId, rows.stream().map(row -> context.get(Table.ORDER_METADATA, row.id())).toList());
  }

  /** Some databases store an empty text as null, so a key without a value has an empty one. */
  public Metadata decode() {
    Map<String, String> entries = new HashMap<>();
    for (OrderMetadataRow row : rows) {
      if (row.metadataKey() != null) {
        entries.put(row.metadataKey(), Objects.requireNonNullElse(row.metadataValue(), ""));
      }
    }
    return new Metadata(entries);
  }

  /** Writes the difference to {@code next}. New keys take the rows of removed ones first. */
  void write(Metadata next, DecisionContext context) {
    var added = new TreeMap<>(next.entries());
    rows.stream()
        .map(OrderMetadataRow::metadataKey)
        .filter(Objects::nonNull)
        .forEach(added::remove);
    for (OrderMetadataRow row : rows) {
      String key = row.metadataKey();
      if (key == null || !next.entries().containsKey(key)) {
        key = added.isEmpty() ? null : added.pollFirstEntry().getKey();
      }
      OrderMetadataRow after = with(row, key, key == null ? null : next.entries().get(key));
      if (!after.equals(row)) {
        context.update(Table.ORDER_METADATA, row, after);
      }
    }
    insert(orderId, added, context);
  }
}

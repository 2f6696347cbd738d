package io.orderingengine.explorer;

import io.orderingengine.explorer.pairs.Race;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A copy of all rows of a small store. */
public record StoredRows(Map<Table<?>, List<?>> tables) {
  private static final int MAX_ROWS = 1_000;
  private static final Instant END = Instant.parse("2100-01-01T00:00:00Z");

  public static StoredRows of(OrderingStore store) {
    return store.atOneMoment(
        queries -> {
          Map<Table<?>, List<?>> tables = new LinkedHashMap<>();
          Table.WITH_ID.forEach(table -> tables.put(table, queries.chunk(table, 0, MAX_ROWS)));
          tables.put(Table.COMMAND_KEYS, queries.keys(Instant.EPOCH, END, MAX_ROWS));
          return new StoredRows(tables);
        });
  }

  public void insertInto(OrderingStore store) {
    Changes.Builder changes = Changes.builder();
    tables.forEach((table, rows) -> rows.forEach(row -> insert(table, row, changes)));
    store.commit(changes.build());
  }

  private static <R> void insert(Table<R> table, Object row, Changes.Builder changes) {
    changes.insert(table, table.rowType().cast(row));
  }

  /** Describes the rows that were added to the earlier rows, and the rows that were removed. */
  public List<String> changesSince(StoredRows earlier) {
    return Stream.concat(
            without(earlier).map(row -> "+" + row), earlier.without(this).map(row -> "-" + row))
        .map(Race::withoutRandomValues)
        .sorted()
        .toList();
  }

  private Stream<?> without(StoredRows other) {
    return tables.keySet().stream()
        .flatMap(
            table ->
                tables.get(table).stream().filter(row -> !other.tables.get(table).contains(row)));
  }
}

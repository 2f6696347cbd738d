package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.RowWriter.Unit;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.Table;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The store that receives a copy. It must be empty, or contain only rows of an earlier run of the
 * same import.
 *
 * <p>A unit is committed atomically, and its main row has the same id and content in every run. So
 * the check pass compares each unit with the store, and counts the rows of the units that it finds.
 * A table with more rows than that count has rows from elsewhere. The copy pass then skips the
 * units that are present.
 *
 * <p>Not thread-safe: {@link RowWriter} passes one batch at a time, and waits for the last one.
 */
final class TargetStore {
  private static final int CHUNK = 5_000;

  private static final Set<Table<?>> USERS =
      Set.of(Table.USERS, Table.BALANCES, Table.BALANCE_HISTORIES);

  private final OrderingStore store;

  /** The tables that must have no other rows. */
  private final List<Table<? extends Row>> tables;

  private final boolean isEmpty;

  /** The number of rows in each table that belong to this import. */
  private final Map<Table<?>, Long> present = new HashMap<>();

  private @Nullable String difference;

  /**
   * @param copied the tables of the old shop. Users alone can be added to a store that has a
   *     catalog.
   */
  TargetStore(OrderingStore store, List<Table<?>> copied) {
    this.store = store;
    tables =
        Table.WITH_ID.stream()
            .filter(table -> !isHousekeeping(table))
            .filter(table -> USERS.contains(table) || !USERS.containsAll(copied))
            .toList();
    isEmpty = tables.stream().noneMatch(table -> hasMoreRows(table, 0));
  }

  /** Whether an engine changes a table's rows even if it receives no command. */
  private static boolean isHousekeeping(Table<?> table) {
    return table == Table.EVENT_BUCKETS
        || table == Table.SETTINGS
        || Table.SHRINKING.contains(table);
  }

  /** Compares units with the store, without writing. */
  void compare(List<Unit<?>> units) {
    if (isEmpty || difference != null) {
      return;
    }
    Rows stored = store.read(keys(units));
    for (Unit<?> unit : units) {
      if (isStored(unit, stored)) {
        present.merge(unit.table(), 1L, Long::sum);
        for (Table<?> table : unit.others().inserted()) {
          present.merge(table, (long) unit.others().inserts(table).size(), Long::sum);
        }
      } else if (difference == null && stored.find(unit.table(), unit.row().id()) != null) {
        difference = unit.table() + " " + unit.row().id();
      }
    }
  }

  /**
   * Checks the store after all units have been compared.
   *
   * @throws IllegalStateException if the store has a row that this import would not write
   */
  void requireNoOtherRows() {
    for (Table<? extends Row> table : tables) {
      if (difference == null && hasMoreRows(table, present.getOrDefault(table, 0L))) {
        difference = "the table " + table;
      }
    }
    if (difference != null) {
      throw new IllegalStateException(
          "the store has other rows: those of another shop, sales since the copy, or a copy that was"
              + " explained differently. Nothing was written. Copy into an empty store;"
              + " Schema.in(...).deleteAllRows() empties it. The difference is in "
              + difference);
    }
  }

  private boolean hasMoreRows(Table<? extends Row> table, long expected) {
    long lastId = 0;
    for (long left = expected + 1; left > 0; left -= CHUNK) {
      int limit = (int) Math.min(left, CHUNK);
      List<? extends Row> rows = store.queries().chunk(table, lastId, limit);
      if (rows.size() < limit) {
        return false;
      }
      lastId = rows.get(limit - 1).id();
    }
    return true;
  }

  /** Commits the units that the store does not have yet. */
  void write(List<Unit<?>> units) {
    Rows stored = isEmpty ? null : store.read(keys(units));
    var missing = Changes.builder();
    units.stream()
        .filter(unit -> stored == null || !isStored(unit, stored))
        .forEach(unit -> unit.addTo(missing));
    Changes changes = missing.build();
    try {
      if (!changes.isEmpty()) {
        store.commit(changes);
      }
    } catch (StoreGuardException taken) {
      throw new IllegalStateException(
          "two rows of the old shop have the same id or external id: " + taken.getMessage(), taken);
    }
  }

  /**
   * Returns the keys of the rows that must match if they already exist: each unit's main row, and
   * its balance and payment rows.
   */
  private static RowKeys keys(List<Unit<?>> units) {
    RowKeys.Builder keys = RowKeys.builder();
    for (Table<? extends Row> table : Table.WITH_ID) {
      keys.rows(table, RowIds.of(units.stream().flatMapToLong(unit -> unit.ids(table)).toArray()));
    }
    return keys.build();
  }

  private static boolean isStored(Unit<?> unit, Rows stored) {
    return unit.row().equals(stored.find(unit.table(), unit.row().id()))
        && isStored(Table.BALANCES, unit, stored)
        && isStored(Table.PAYMENTS, unit, stored);
  }

  private static <R extends Row> boolean isStored(Table<R> table, Unit<?> unit, Rows stored) {
    return unit.others().inserts(table).stream()
        .allMatch(row -> row.equals(stored.find(table, row.id())));
  }
}

package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.BatchingRowWriter.RowGroup;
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
 * The store that the import writes to. It must be empty, or contain only rows from an earlier run
 * of the same import.
 *
 * <p>Each {@link RowGroup} is committed atomically, and its main row is identical in every run. The
 * check pass looks up each main row in the store, and counts the rows that an earlier run wrote. If
 * a table has more rows than that count, it contains unrelated data. The copy pass skips the rows
 * that are already stored.
 *
 * <p>Not thread-safe: {@link BatchingRowWriter} passes one batch at a time, and waits for the last
 * batch.
 */
final class TargetStore {
  private static final int CHUNK = 5_000;

  private static final Set<Table<?>> USERS =
      Set.of(Table.USERS, Table.BALANCES, Table.BALANCE_HISTORIES);

  private final OrderingStore store;

  /** The tables that must contain only rows from this import. */
  private final List<Table<? extends Row>> tables;

  private final boolean isEmpty;

  /** For each table, the number of rows that an earlier run of this import has already stored. */
  private final Map<Table<?>, Long> present = new HashMap<>();

  private @Nullable String difference;

  /**
   * Creates the target of an import.
   *
   * @param copied the tables to import. If only users and balances are imported, the store's other
   *     tables do not have to be empty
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

  /** Returns whether an engine modifies the table even when it receives no commands. */
  private static boolean isHousekeeping(Table<?> table) {
    return table == Table.EVENT_BUCKETS
        || table == Table.SETTINGS
        || Table.SHRINKING.contains(table);
  }

  /** Compares a batch of copied rows with the store, without writing. */
  void compare(List<RowGroup<?>> groups) {
    if (isEmpty || difference != null) {
      return;
    }
    Rows stored = store.read(keys(groups));
    for (RowGroup<?> group : groups) {
      if (isStored(group, stored)) {
        present.merge(group.table(), 1L, Long::sum);
        for (Table<?> table : group.others().inserted()) {
          present.merge(table, (long) group.others().inserts(table).size(), Long::sum);
        }
      } else if (difference == null && stored.find(group.table(), group.row().id()) != null) {
        difference = group.table() + " " + group.row().id();
      }
    }
  }

  /**
   * Checks that the store contains no unrelated rows. Must be called after all batches have been
   * compared.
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

  /** Commits the rows of a batch that are not stored yet. */
  void write(List<RowGroup<?>> groups) {
    Rows stored = isEmpty ? null : store.read(keys(groups));
    var missing = Changes.builder();
    groups.stream()
        .filter(group -> stored == null || !isStored(group, stored))
        .forEach(group -> group.addTo(missing));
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
   * Returns the keys of the rows to compare with the store: each group's main row, balance rows and
   * payment rows.
   */
  private static RowKeys keys(List<RowGroup<?>> groups) {
    RowKeys.Builder keys = RowKeys.builder();
    for (Table<? extends Row> table : Table.WITH_ID) {
      keys.rows(
          table, RowIds.of(groups.stream().flatMapToLong(group -> group.ids(table)).toArray()));
    }
    return keys.build();
  }

  private static boolean isStored(RowGroup<?> group, Rows stored) {
    return group.row().equals(stored.find(group.table(), group.row().id()))
        && isStored(Table.BALANCES, group, stored)
        && isStored(Table.PAYMENTS, group, stored);
  }

  private static <R extends Row> boolean isStored(Table<R> table, RowGroup<?> group, Rows stored) {
    return group.others().inserts(table).stream()
        .allMatch(row -> row.equals(stored.find(table, row.id())));
  }
}

package io.orderingengine.internal.gateway;

import io.orderingengine.internal.execution.MissingTables;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Finds out whether the store has a table, and whether this process may read it. Thread-safe. */
public final class TableChecks {
  private final QueryGateway reader;
  private final Set<Table<?>> knownTables = ConcurrentHashMap.newKeySet();

  TableChecks(QueryGateway reader) {
    this.reader = reader;
  }

  /**
   * Throws if the store was written for an earlier version, and lacks a table that a call needs.
   */
  public void requireTable(Table<? extends Row> table) {
    if (!hasTable(table)) {
      throw new UnsupportedOperationException(
          "this call needs the table "
              + table
              + ": add it to your store, or grant your database user access to it and restart");
    }
  }

  /**
   * Throws if a query would miss rows that this process may not read. The tables may be missing.
   */
  public void requireGrants(List<Table<? extends Row>> tables) {
    List<String> denied =
        reader.read(
            queries ->
                tables.stream()
                    .filter(table -> MissingTables.isDenied(table, queries))
                    .map(Table::name)
                    .toList());
    if (!denied.isEmpty()) {
      throw new UnsupportedOperationException(
          "this call reads the table "
              + denied.get(0)
              + ": GRANT SELECT on it to your database user, and restart");
    }
  }

  /** Returns false if the store was written for an earlier version, and lacks the table. */
  public boolean hasTable(Table<? extends Row> table) {
    if (!knownTables.contains(table)
        && reader.readSetting(queries -> OptionalTables.exists(table, queries))) {
      knownTables.add(table);
    }
    return knownTables.contains(table);
  }
}

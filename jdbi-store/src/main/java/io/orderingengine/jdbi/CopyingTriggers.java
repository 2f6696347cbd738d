package io.orderingengine.jdbi;

import io.orderingengine.jdbi.database.Migrations;
import io.orderingengine.jdbi.database.SchemaObject;
import io.orderingengine.jdbi.database.StoreTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * Finds triggers that copy a table's columns by position, and so would fail once an upgrade adds or
 * drops a column. The upgrade itself would succeed, but every later write that fires such a trigger
 * would fail.
 *
 * @param added the columns that the upgrade adds
 * @param dropped the columns that the upgrade drops
 */
record CopyingTriggers(
    Handle handle,
    StoreTables tables,
    String schema,
    List<TableColumn> added,
    List<TableColumn> dropped) {
  private static final String COLUMNS =
      "SELECT LOWER(column_name) FROM information_schema.columns"
          + " WHERE LOWER(table_schema) = LOWER(?) AND LOWER(table_name) = ?";

  /**
   * Returns why the upgrade would break {@code trigger}, or empty if the trigger is unaffected or
   * the object is not a trigger.
   */
  Optional<String> harm(Definition trigger, List<Definition> all) {
    if (!trigger.object().kind().equals(SchemaObject.TRIGGER)) {
      return Optional.empty();
    }
    return withCalledRoutines(trigger, all).stream()
        .flatMap(
            code ->
                changedTables()
                    .filter(table -> fails(code, table))
                    .map(table -> reason(trigger, code, table)))
        .findFirst();
  }

  private String reason(Definition trigger, Definition code, String table) {
    return "%scopies the columns of %s by position, and the upgrade changes these columns"
        .formatted(
            code.equals(trigger) ? "" : "calls the " + code.object() + ", which ",
            tables.name(table));
  }

  private Stream<String> changedTables() {
    return Stream.concat(added.stream(), dropped.stream()).map(TableColumn::table).distinct();
  }

  private static List<Definition> withCalledRoutines(Definition trigger, List<Definition> all) {
    List<Definition> reached = new ArrayList<>(List.of(trigger));
    for (int i = 0; i < reached.size(); i++) {
      for (Definition each : all) {
        SchemaObject object = each.object();
        if (object.kind().equals(SchemaObject.ROUTINE)
            && !reached.contains(each)
            && reached.get(i).mentions(object.schema(), object.name())) {
          reached.add(each);
        }
      }
    }
    return reached;
  }

  private boolean fails(Definition code, String table) {
    var columns = new PositionalColumns(code, schema, tables.name(table));
    if (Migrations.of(tables.database()).acceptsShortLists()) {
      return columns.areInserted(target -> hasRoom(target, table));
    }
    return columns.areInserted(target -> false) || columns.areFilled() || columns.areAssigned();
  }

  /**
   * Returns whether the application has already added the new columns of {@code table} to its own
   * table {@code target}. Returns false if the upgrade drops a column of {@code table}.
   */
  private boolean hasRoom(List<String> target, String table) {
    int last = target.size() - 1;
    List<String> columns =
        handle
            .select(COLUMNS, last == 0 ? schema : target.get(last - 1), target.get(last))
            .mapTo(String.class)
            .list();
    return dropped.stream().noneMatch(column -> column.table().equals(table))
        && added.stream()
            .filter(column -> column.table().equals(table))
            .allMatch(column -> columns.contains(column.name()));
  }
}

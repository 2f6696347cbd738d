package io.orderingengine.jdbi.schema;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.WriteLock;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jdbi.v3.core.Handle;

/**
 * Rejects an H2 file that also has the application's tables. H2 can lose or half-apply a commit if
 * two transactions write to one file at once, and only the stores share the {@link WriteLock}. A
 * migration tool's tables are accepted, because the tool writes before the store starts.
 */
public final class SharedFileCheck {
  private static final Set<String> SYSTEM_SCHEMAS = Set.of("information_schema", "pg_catalog");

  /** The default names of the tables of Flyway and Liquibase. */
  private static final Pattern TOOL_TABLE =
      Pattern.compile(".*\\.(flyway_schema_history|databasechangelog(lock|history)?)");

  /** The columns by which a renamed table of those tools is recognized. */
  private static final Set<String> TOOL_COLUMNS =
      Set.of("installed_rank", "orderexecuted", "lockgranted");

  /** A store's prefix is recognized by this table, which every schema version has. */
  private static final String MARKER = "commit_marker";

  private SharedFileCheck() {}

  /** Throws if the database is a file with tables of neither a store nor a migration tool. */
  public static void rejectApplicationTables(Handle handle, Database database) throws SQLException {
    if (database.writeLock() == WriteLock.NONE) {
      return;
    }
    DatabaseMetaData catalog = handle.getConnection().getMetaData();
    Set<String> tables = tables(catalog);
    removeTablesOfStores(tables, database);
    tables.removeIf(TOOL_TABLE.asMatchPredicate());
    if (!tables.isEmpty()) {
      removeTablesWithToolColumns(tables, catalog);
    }
    if (!tables.isEmpty()) {
      throw new IllegalStateException(
          "the H2 file also has your tables (%s), and H2 can lose or half-apply a commit while others write to its file: move them to another file, or use a database server; see docs/operations/databases.md#what-each-database-needs"
              .formatted(String.join(", ", tables)));
    }
  }

  private static Set<String> tables(DatabaseMetaData catalog) throws SQLException {
    Set<String> tables = new TreeSet<>();
    String[] types = {"BASE TABLE", "TABLE"}; // the second with OLD_INFORMATION_SCHEMA
    try (ResultSet rows = catalog.getTables(null, null, "%", types)) {
      while (rows.next()) {
        if (!SYSTEM_SCHEMAS.contains(lowerCase(rows, "TABLE_SCHEM"))) {
          tables.add(name(rows));
        }
      }
    }
    return tables;
  }

  private static void removeTablesOfStores(Set<String> tables, Database database) {
    List<String> prefixes =
        tables.stream()
            .filter(table -> table.endsWith(MARKER))
            .map(table -> table.substring(0, table.length() - MARKER.length()))
            .toList();
    MigrationScript.of(database).stream()
        .flatMap(MigrationScript::createdColumns)
        .map(QualifiedColumn::table)
        .distinct()
        .forEach(table -> prefixes.forEach(prefix -> tables.remove(prefix + table)));
  }

  private static void removeTablesWithToolColumns(Set<String> tables, DatabaseMetaData catalog)
      throws SQLException {
    try (ResultSet rows = catalog.getColumns(null, null, "%", "%")) {
      while (rows.next()) {
        if (TOOL_COLUMNS.contains(lowerCase(rows, "COLUMN_NAME"))) {
          tables.remove(name(rows));
        }
      }
    }
  }

  private static String name(ResultSet row) throws SQLException {
    return lowerCase(row, "TABLE_SCHEM") + "." + lowerCase(row, "TABLE_NAME");
  }

  private static String lowerCase(ResultSet row, String column) throws SQLException {
    return row.getString(column).toLowerCase(Locale.ROOT);
  }
}

package io.orderingengine.jdbi.schema;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.orderingengine.jdbi.SchemaException;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.spi.Table;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/**
 * The {@code schema_version} table, which records the migration scripts that have run.
 *
 * <p>This class restores the table's rows if they are missing, because test cleanup tools truncate
 * all tables. Without the rows, the scripts would run again. That would fail on PostgreSQL, and
 * would convert existing payments a second time on other databases. The version to restore is
 * inferred from the columns of the other tables.
 *
 * @param scripts all scripts, oldest first
 */
public record SchemaVersionTable(StoreTables tables, List<MigrationScript> scripts) {
  private static final String TABLE = "schema_version";

  /** The version that adds no column, and is recognised by its index. */
  private static final int EMAIL_INDEX = 14;

  public int newest() {
    return scripts.get(scripts.size() - 1).version();
  }

  public boolean hasTable(Handle handle) throws SQLException {
    return TableCatalog.hasTable(handle, tables, TABLE);
  }

  /**
   * Returns the recorded schema version, or 0 if there is none. A backward-compatible version is
   * stored as a negative number. Older libraries ignore negative versions, and so keep working
   * until the upgrade is {@linkplain #finish finished}.
   *
   * @throws SchemaException if the schema is too new for this library
   */
  public int read(Handle handle) throws SQLException {
    if (!hasTable(handle)) {
      return 0;
    }
    int needed = greatest(handle, "version");
    if (needed > newest()) {
      throw new SchemaException(
          "the tables with the prefix %s have version %d, but this library only knows versions up to %d: use a newer library"
              .formatted(tables.prefix(), needed, newest()));
    }
    return greatest(handle, "ABS(version)");
  }

  private int greatest(Handle handle, String number) {
    String sql = "SELECT MAX(" + number + ") FROM " + tables.name(TABLE);
    return handle.createQuery(sql).mapTo(int.class).one();
  }

  /** Records the newest version as a positive number, which no older library starts on. */
  public int finish(Handle handle) {
    return handle.execute(
        "INSERT INTO %1$s (version, installed_at) SELECT %2$d, CURRENT_TIMESTAMP FROM %1$s HAVING MAX(version) < %2$d"
            .formatted(tables.name(TABLE), newest()));
  }

  /**
   * Returns the schema version, and restores the version rows if they are missing. Returns 0 if the
   * first script has not completed.
   *
   * @throws SchemaException if the tables hold data and their columns match no version
   */
  public int readOrRestore(Handle handle) throws SQLException {
    int recorded = read(handle);
    if (recorded > 0) {
      return recorded;
    }
    Set<QualifiedColumn> found = knownColumns(handle);
    recorded = read(handle); // another process may be creating the tables
    if (recorded > 0 || found.isEmpty()) {
      return recorded;
    }
    int version = versionOf(handle, found);
    if (version > 0) {
      restore(handle, version);
    }
    return version;
  }

  /**
   * Returns the existing columns that a migration script created, excluding columns added by the
   * application.
   */
  private Set<QualifiedColumn> knownColumns(Handle handle) throws SQLException {
    Set<QualifiedColumn> known =
        scripts.stream().flatMap(SchemaVersionTable::newColumns).collect(toSet());
    Set<String> names = known.stream().map(QualifiedColumn::table).collect(toSet());
    known.retainAll(TableCatalog.columns(handle, tables, names));
    return known;
  }

  private static Stream<QualifiedColumn> newColumns(MigrationScript script) {
    return Stream.concat(script.createdColumns(), script.addedColumns())
        .filter(column -> !column.table().equals(TABLE));
  }

  private Set<QualifiedColumn> columnsOf(int version) {
    Set<QualifiedColumn> columns = new HashSet<>();
    for (MigrationScript script : scripts) {
      if (script.version() <= version) {
        newColumns(script).forEach(columns::add);
        script.droppedColumns().forEach(columns::remove);
      }
    }
    return columns;
  }

  /**
   * Returns the newest schema version whose columns are all in {@code found}. If {@code found} also
   * has columns that this version lacks, the tables must be empty, because only then can the
   * migration scripts safely run again.
   */
  private int versionOf(Handle handle, Set<QualifiedColumn> found) throws SQLException {
    int version = newest();
    while (version > 0 && !found.containsAll(columnsOf(version))) {
      version--;
    }
    if (version == EMAIL_INDEX && TableCatalog.lacksIndex(handle, tables, "user", "email")) {
      version--;
    }
    boolean isCertain = columnsOf(Math.max(version, 1)).containsAll(found);
    if (!isCertain && !hasTable(handle)) {
      TableNameCheck.requireUnused(handle, tables, scripts, version);
    }
    if (!isCertain && hasData(handle, found)) {
      Set<QualifiedColumn> expected = columnsOf(newest());
      throw new SchemaException(
          "the tables with the prefix %s hold data, but their version is unknown: %s has no rows, and the columns match no version (compared with version %d, %s are missing and %s are left over). Restore the rows of that table from a backup, or drop all tables if they hold only test data"
              .formatted(
                  tables.prefix(),
                  tables.name(TABLE),
                  newest(),
                  difference(expected, found),
                  difference(found, expected)));
    }
    return version;
  }

  private static String difference(Set<QualifiedColumn> columns, Set<QualifiedColumn> without) {
    return columns.stream()
        .filter(column -> !without.contains(column))
        .map(QualifiedColumn::toString)
        .sorted()
        .collect(joining(", ", "[", "]"));
  }

  private boolean hasData(Handle handle, Set<QualifiedColumn> found) {
    return Table.ALL.stream()
        .map(Table::name)
        .filter(name -> found.stream().anyMatch(column -> column.table().equals(name)))
        .map(name -> "SELECT COUNT(*) FROM " + tables.name(name))
        .anyMatch(sql -> handle.createQuery(sql).mapTo(long.class).one() > 0);
  }

  /**
   * Inserts the version rows, highest first, so that a concurrent process never reads a version
   * that is too low.
   */
  private void restore(Handle handle, int version) throws SQLException {
    if (!hasTable(handle)) {
      scripts.get(0).versionStatements("CREATE", tables.prefix()).forEach(handle::execute);
    }
    for (int i = version - 1; i >= 0; i--) {
      scripts.get(i).versionStatements("INSERT", tables.prefix()).forEach(handle::execute);
    }
  }
}

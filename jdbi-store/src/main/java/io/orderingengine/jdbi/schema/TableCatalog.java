package io.orderingengine.jdbi.schema;

import static java.util.stream.Collectors.toSet;

import io.orderingengine.jdbi.database.Database;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.database.TablePrefix;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;

/**
 * The structure of a store's tables, according to the database's metadata. Each entry maps a
 * column, key, index or check constraint to its definition. Names are in lower case and without the
 * table prefix.
 */
public record TableCatalog(SortedMap<String, String> entries) {
  private static final String TABLE_SEPARATOR = ": ";
  private static final String VALUE_SEPARATOR = " = ";
  private static final String COLUMN = TABLE_SEPARATOR + "column ";
  private static final String FOREIGN_KEY = TABLE_SEPARATOR + "foreign key ";
  private static final String NOT_UNIQUE = "not unique";
  private static final String DATETIME = "2026-03-01 12:00:00.";

  /**
   * Returns the expected catalog of the newest schema version, from {@code catalog.txt} next to the
   * scripts.
   */
  public static TableCatalog expected(Database database, boolean foreignKeys) {
    SortedMap<String, String> entries = new TreeMap<>();
    MigrationScript.resource(database.scriptFolder() + "/catalog.txt")
        .lines()
        .map(line -> line.split(VALUE_SEPARATOR, 2))
        .forEach(parts -> entries.put(parts[0], parts[1]));
    if (!foreignKeys) {
      removeForeignKeys(entries);
    }
    return new TableCatalog(entries);
  }

  /** Removes foreign keys, and the indexes that H2 creates for them. */
  private static void removeForeignKeys(SortedMap<String, String> entries) {
    for (String name : List.copyOf(entries.keySet())) {
      if (name.contains(FOREIGN_KEY)) {
        entries.remove(name);
        entries.remove(name.replace(FOREIGN_KEY, TABLE_SEPARATOR + "index (") + ")", NOT_UNIQUE);
      }
    }
  }

  public static TableCatalog read(Handle handle, StoreTables tables) throws SQLException {
    return new MetadataReader(handle, tables).read();
  }

  /** Returns whether the connection's schema has a table with this name. */
  static boolean hasTable(Handle handle, StoreTables tables, String name) throws SQLException {
    return new MetadataReader(handle, tables)
        .tables(tables.name(name)).stream()
            .map(MetadataReader::lower)
            .anyMatch(tables.name(name)::equals);
  }

  /** Returns whether a table exists, but has no index that starts with a column. */
  static boolean lacksIndex(Handle handle, StoreTables tables, String name, String column)
      throws SQLException {
    var reader = new MetadataReader(handle, tables);
    reader.tables(tables.name(name)).stream()
        .filter(table -> reader.name(table).equals(name))
        .forEach(reader::indexes);
    return !reader.entries.isEmpty()
        && reader.entries.keySet().stream()
            .noneMatch(index -> index.matches(".*index \\(" + column + "[,)].*"));
  }

  /** Returns the existing columns of the named tables in the connection's schema. */
  static Set<QualifiedColumn> columns(Handle handle, StoreTables tables, Set<String> names)
      throws SQLException {
    var reader = new MetadataReader(handle, tables);
    reader.tables("%").stream()
        .filter(table -> names.contains(reader.name(table)))
        .forEach(reader::columns);
    return reader.entries.keySet().stream()
        .map(entry -> entry.split(COLUMN, 2))
        .map(parts -> new QualifiedColumn(parts[0], parts[1]))
        .collect(toSet());
  }

  /**
   * Describes each entry of this catalog that is missing or different in {@code actual}. Extra
   * entries in {@code actual} are ignored.
   */
  public List<String> differences(TableCatalog actual) {
    Set<String> differences = new LinkedHashSet<>();
    Set<String> tables = actual.entries.keySet().stream().map(TableCatalog::table).collect(toSet());
    entries.forEach(
        (name, expected) -> {
          String found = actual.entries.get(name);
          if (!tables.contains(table(name))) {
            differences.add(table(name) + TABLE_SEPARATOR + "the table is missing");
          } else if (expected.equals(NOT_UNIQUE) && actual.hasIndexStartingLike(name)) {
            return;
          } else if (found == null) {
            differences.add(name + " is missing; it should be " + expected);
          } else if (!found.equals(expected)) {
            differences.add(name + " is " + found + ", but should be " + expected);
          }
        });
    return List.copyOf(differences);
  }

  /**
   * Returns whether an application's index takes the place of a plain index. It may be unique, and
   * InnoDB drops a foreign key's own index once a longer one exists.
   */
  private boolean hasIndexStartingLike(String index) {
    String longer = index.substring(0, index.length() - 1) + ",";
    return entries.containsKey(index)
        || entries.keySet().stream().anyMatch(name -> name.startsWith(longer));
  }

  private static String table(String name) {
    return name.substring(0, name.indexOf(TABLE_SEPARATOR));
  }

  @Override
  public String toString() {
    var text = new StringBuilder();
    entries.forEach(
        (name, what) -> text.append(name).append(VALUE_SEPARATOR).append(what).append('\n'));
    return text.toString();
  }

  /** Reads the catalog from the metadata of a connection. */
  private static final class MetadataReader {
    private final Handle handle;
    private final Database database;
    private final TablePrefix prefix;

    /**
     * The JDBC catalog name. Like {@code schema}, it is never null, because JDBC treats null as a
     * wildcard.
     */
    private final String catalog;

    private final String schema;
    private final SortedMap<String, String> entries = new TreeMap<>();

    MetadataReader(Handle handle, StoreTables tables) throws SQLException {
      this.handle = handle;
      database = tables.database();
      prefix = tables.prefix();
      catalog = Objects.requireNonNullElse(handle.getConnection().getCatalog(), "");
      schema = Objects.requireNonNullElse(database.schema(handle), "");
    }

    TableCatalog read() {
      for (String table : tables("%")) {
        columns(table);
        primaryKey(table);
        indexes(table);
        foreignKeys(table);
      }
      checks();
      return new TableCatalog(entries);
    }

    /** Returns the names of the store's tables that match a lower-case LIKE pattern. */
    List<String> tables(String pattern) {
      return handle
          .queryMetadata(
              data ->
                  data.getTables(
                      catalog,
                      schema,
                      data.storesUpperCaseIdentifiers()
                          ? pattern.toUpperCase(Locale.ROOT)
                          : pattern,
                      null))
          .map((row, context) -> isInSchema(row) ? row.getString("TABLE_NAME") : "")
          .filter(this::isOurs)
          .list();
    }

    /**
     * Returns whether a metadata row belongs to the connection's schema. The driver can return rows
     * of other schemas, because it treats {@code _} in a schema name as a wildcard, and escaping
     * does not work in every session. A row without a schema is accepted, because such a row comes
     * from a driver that uses catalogs instead of schemas and searches only the given catalog.
     */
    private boolean isInSchema(ResultSet found) throws SQLException {
      String other = found.getString("TABLE_SCHEM");
      return other == null || other.equals(schema);
    }

    private boolean isOurs(String table) {
      return lower(table).startsWith(prefix.value());
    }

    private String name(String table) {
      String name = lower(table);
      return isOurs(table) ? name.substring(prefix.value().length()) : name;
    }

    private void columns(String table) {
      handle
          .queryMetadata(data -> data.getColumns(catalog, schema, table, "%"))
          .reduceResultSet(entries, (all, row, context) -> column(table, row, all));
    }

    private SortedMap<String, String> column(
        String table, ResultSet row, SortedMap<String, String> all) throws SQLException {
      if (isInSchema(row) && row.getString("TABLE_NAME").equals(table)) {
        String type = type(row);
        boolean nullable = row.getInt("NULLABLE") != DatabaseMetaData.columnNoNulls;
        all.put(
            name(table) + COLUMN + lower(row.getString("COLUMN_NAME")),
            type + size(type, row) + (nullable ? "" : " not null"));
      }
      return all;
    }

    /**
     * Returns the column's type name. Boolean types are normalized, because MariaDB's driver
     * reports a name that depends on the JDBC URL. MariaDB appends "binary" to a VARCHAR if {@code
     * sql_mode} includes MYSQL323 or MYSQL40.
     */
    private static String type(ResultSet column) throws SQLException {
      String type = lower(column.getString("TYPE_NAME")).replace("varchar binary", "varchar");
      return type.equals("tinyint") || type.equals("bit") ? "boolean" : type;
    }

    /**
     * Returns the column's length or precision in parentheses, or "" if the type has neither. For a
     * datetime column, MariaDB's driver reports the length of the formatted value, so the precision
     * is derived from that length.
     */
    private static String size(String type, ResultSet column) throws SQLException {
      if (type.contains("timestamp")) {
        return "(" + column.getInt("DECIMAL_DIGITS") + ")";
      }
      if (type.equals("datetime")) {
        return "(" + Math.max(0, column.getInt("COLUMN_SIZE") - DATETIME.length()) + ")";
      }
      boolean sized = type.contains("char") || type.contains("binary");
      return sized ? "(" + column.getInt("COLUMN_SIZE") + ")" : "";
    }

    private void primaryKey(String table) {
      Map<Integer, String> columns = new TreeMap<>();
      handle
          .queryMetadata(data -> data.getPrimaryKeys(catalog, schema, table))
          .map((row, context) -> columns.put(row.getInt("KEY_SEQ"), row.getString("COLUMN_NAME")))
          .list();
      if (!columns.isEmpty()) {
        entries.put(name(table) + TABLE_SEPARATOR + "primary key", list(columns));
      }
    }

    /** Reads a table's indexes. Indexes are identified by their columns, not by their names. */
    private void indexes(String table) {
      Map<String, Map<Integer, String>> columns = new TreeMap<>();
      Set<String> unique = new HashSet<>();
      handle
          .queryMetadata(data -> data.getIndexInfo(catalog, schema, table, false, true))
          .reduceResultSet(
              columns,
              (all, row, context) -> {
                String index = row.getString("INDEX_NAME");
                if (index != null) {
                  all.computeIfAbsent(index, none -> new TreeMap<>())
                      .put(row.getInt("ORDINAL_POSITION"), row.getString("COLUMN_NAME"));
                  if (!row.getBoolean("NON_UNIQUE")) {
                    unique.add(index);
                  }
                }
                return all;
              });
      columns.forEach(
          (index, names) ->
              entries.merge(
                  name(table) + TABLE_SEPARATOR + "index " + list(names),
                  unique.contains(index) ? "unique" : NOT_UNIQUE,
                  (one, other) -> one.equals("unique") ? one : other));
    }

    private void foreignKeys(String table) {
      handle
          .queryMetadata(data -> database.foreignKeys(data.getConnection(), catalog, schema, table))
          .map(
              (row, context) ->
                  entries.put(
                      name(table) + FOREIGN_KEY + lower(row.getString("FKCOLUMN_NAME")),
                      "to "
                          + name(row.getString("PKTABLE_NAME"))
                          + "."
                          + lower(row.getString("PKCOLUMN_NAME"))))
          .list();
    }

    private void checks() {
      handle
          .createQuery(database.checkConstraintsQuery())
          .bind(0, schema)
          .map((row, context) -> List.of(row.getString(1), row.getString(2), row.getString(3)))
          .filter(check -> isOurs(check.get(0)))
          .forEach(
              check ->
                  entries.put(
                      name(check.get(0)) + TABLE_SEPARATOR + "check " + name(check.get(1)),
                      plain(check.get(2))));
    }

    /**
     * Removes the casts, parentheses and escapes that databases add to a check constraint's
     * condition.
     */
    private static String plain(String clause) {
      return lower(clause)
          .replaceAll("cast\\((\\d+) as bigint\\)", "$1")
          .replaceAll("::(character varying|text)(\\[\\])?", "")
          .replaceAll("\\b_[a-z0-9]+(?=\\\\?')|[\"`()\\\\]", "")
          .replaceAll("\\s+", " ");
    }

    private static String list(Map<Integer, String> columns) {
      return "(" + lower(String.join(", ", columns.values())) + ")";
    }

    private static String lower(String name) {
      return name.toLowerCase(Locale.ROOT);
    }
  }
}

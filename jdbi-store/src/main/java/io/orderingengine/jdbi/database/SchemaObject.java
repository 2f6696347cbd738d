package io.orderingengine.jdbi.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;

/**
 * A view, trigger, routine, index, constraint or other object that may depend on the store's
 * tables.
 *
 * @param kind the object type in lower case, such as "view"
 * @param table the table that the object is defined on, or ""
 * @param definition SQL text that names the tables and columns that the object uses, or "" if the
 *     database does not expose the text
 */
public record SchemaObject(
    String kind, String schema, String name, String table, String definition) {
  public static final String CHECK = "check constraint";
  public static final String COLUMN = "generated column";
  public static final String TRIGGER = "trigger";
  public static final String ROUTINE = "routine";
  public static final String SYNONYM = "synonym";

  static SchemaObject of(ResultSet row) throws SQLException {
    String kind = text(row, 1).strip().toLowerCase(Locale.ROOT);
    return new SchemaObject(kind, text(row, 2), text(row, 3), text(row, 4), text(row, 5));
  }

  private static String text(ResultSet row, int column) throws SQLException {
    return Objects.requireNonNullElse(row.getString(column), "");
  }

  /** Returns whether this is a view, materialized or not. */
  public boolean isView() {
    return kind.endsWith("view");
  }

  @Override
  public String toString() {
    String qualifier = schema.isEmpty() ? "" : schema + ".";
    return kind + " " + (table.isEmpty() ? qualifier + name : name + " on " + qualifier + table);
  }
}

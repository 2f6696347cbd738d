package io.orderingengine.jdbi.database;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Objects;

/**
 * A view, trigger, routine, index, constraint or other object that may depend on the store's
 * tables.
 *
 * @param kind such as "view", in lower case
 * @param table the table that the object belongs to, or ""
 * @param definition SQL text that names the tables and columns that the object uses; "" if the
 *     database does not show it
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

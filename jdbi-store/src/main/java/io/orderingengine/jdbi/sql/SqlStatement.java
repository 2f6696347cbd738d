package io.orderingengine.jdbi.sql;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;

/**
 * One of the SQL statements that are sent together in a round trip. The SQL text does not depend on
 * the number of batch items.
 */
public sealed interface SqlStatement {
  String sql();

  /** A statement without parameters, whose result is ignored. */
  record Simple(String sql) implements SqlStatement {
    public static final Simple COMMIT = new Simple("COMMIT");
    public static final Simple ROLLBACK = new Simple("ROLLBACK");
  }

  /**
   * A statement that applies to a list of items, such as rows or keys. The items are sent as one
   * table.
   */
  sealed interface Batch<T> extends SqlStatement {
    List<SqlColumn<T>> columns();

    List<T> items();
  }

  /** A query for the rows that match the batch items. */
  record Select<T>(String sql, List<SqlColumn<T>> columns, List<T> items, RowHandler each)
      implements Batch<T> {
    /** Returns a query without parameters. */
    public static Select<?> of(String sql, RowHandler each) {
      return new Select<>(sql, List.of(), List.of(), each);
    }
  }

  /** A statement that inserts one row per batch item. */
  record Insert<T>(String sql, List<SqlColumn<T>> columns, List<T> items) implements Batch<T> {}

  /**
   * A statement that updates one row per batch item. It fails unless every row exists and passes
   * its guard.
   */
  record Update<T>(String sql, List<SqlColumn<T>> columns, List<T> items) implements Batch<T> {}

  /** A statement that deletes the rows that match the batch items. Missing rows are ignored. */
  record Delete<T>(String sql, List<SqlColumn<T>> columns, List<T> items) implements Batch<T> {}

  /** A callback for each row of a result set. */
  @FunctionalInterface
  interface RowHandler {
    void take(ResultSet results) throws SQLException;

    /** Called after the last row of a server's response, also if there were no rows. */
    default void finish() throws SQLException {}
  }
}

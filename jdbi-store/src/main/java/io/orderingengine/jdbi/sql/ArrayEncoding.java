package io.orderingengine.jdbi.sql;

import io.orderingengine.jdbi.sql.SqlStatement.Batch;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Encodes batch items as one array per column, which UNNEST turns into a table. Timestamps are sent
 * as microseconds since the epoch. pgjdbc sends numeric arrays in binary but timestamp arrays as
 * text, and converting that text would dominate the cost on both client and server.
 */
public final class ArrayEncoding {
  private ArrayEncoding() {}

  /**
   * Binds the batch's items as one array parameter per column.
   *
   * @return the index of the next parameter
   */
  public static <T> int bind(PreparedStatement statement, int first, Batch<T> batch)
      throws SQLException {
    int next = first;
    for (SqlColumn<T> column : batch.columns()) {
      Object array =
          statement
              .getConnection()
              .createArrayOf(arrayName(column.type()), values(column, batch.items()));
      statement.setObject(next++, array);
    }
    return next;
  }

  private static <T> @Nullable Object[] values(SqlColumn<T> column, List<T> items) {
    @Nullable Object[] values = ofType(column.type(), items.size());
    for (int i = 0; i < values.length; i++) {
      Object value = column.value().apply(items.get(i));
      values[i] = value instanceof Instant time ? (Object) micros(time) : value;
    }
    return values;
  }

  private static long micros(Instant time) {
    return Math.addExact(
        Math.multiplyExact(time.getEpochSecond(), 1_000_000L), time.getNano() / 1_000);
  }

  /**
   * Creates an array with the exact element type, because pgjdbc would send an {@code Object[]} as
   * text.
   */
  private static @Nullable Object[] ofType(SqlType type, int length) {
    return switch (type) {
      case BIGINT, TIME -> new @Nullable Long[length];
      case TEXT, ENUM -> new @Nullable String[length];
      case BOOLEAN -> new @Nullable Boolean[length];
    };
  }

  /** Returns the type name that {@link java.sql.Connection#createArrayOf} expects. */
  private static String arrayName(SqlType type) {
    return switch (type) {
      case BIGINT, TIME -> "bigint";
      case TEXT, ENUM -> "varchar";
      case BOOLEAN -> "boolean";
    };
  }

  /** Returns a FROM item that exposes the batch items as a table with the alias {@code d}. */
  public static String table(List<? extends SqlColumn<?>> columns) {
    return "(SELECT "
        + list(columns, ArrayEncoding::value)
        + " FROM "
        + unnest(columns, "a")
        + ") AS d";
  }

  /** Returns a FROM item for the arrays, in which timestamps are still numbers. */
  public static String unnest(List<? extends SqlColumn<?>> columns, String alias) {
    String arrays = list(columns, column -> "CAST(? AS " + arrayName(column.type()) + " ARRAY)");
    return "UNNEST(" + arrays + ") AS " + alias + "(" + SqlColumn.names(columns) + ")";
  }

  private static String list(
      List<? extends SqlColumn<?>> columns, Function<SqlColumn<?>, String> each) {
    return columns.stream().map(each).collect(Collectors.joining(", "));
  }

  /**
   * Returns the SQL expression that decodes a column. A timestamp is split into whole hours and the
   * remaining microseconds, because multiplying an interval by a number is exact only for numbers
   * up to 2^53.
   */
  private static String value(SqlColumn<?> column) {
    String value = "a." + column.name();
    return column.type() != SqlType.TIME
        ? value
        : "TIMESTAMP WITH TIME ZONE 'epoch' + %1$s / 3600000000 * INTERVAL '1' HOUR + %1$s %% 3600000000 * INTERVAL '0.000001' SECOND AS %2$s"
            .formatted(value, column.name());
  }

  /**
   * Returns a FROM clause for the rows (alias {@code t}) that match the batch items, including the
   * given joins.
   */
  public static String from(String table, String join, List<? extends SqlColumn<?>> columns) {
    String from = " FROM " + table + " AS t" + join;
    return columns.size() == 1
        ? from + " WHERE t." + columns.get(0).name() + " = ANY(?)"
        : from
            + " JOIN "
            + table(columns)
            + " ON "
            + columns.stream()
                .map(column -> "t." + column.name() + " = d." + column.name())
                .collect(Collectors.joining(" AND "));
  }
}

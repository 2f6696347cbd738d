package io.orderingengine.jdbi.sql;

import io.orderingengine.jdbi.sql.SqlStatement.Batch;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes batch items as a JSON array of arrays, which JSON_TABLE turns into a table. Timestamps
 * are in UTC. Strings are hex-encoded, because MariaDB 10.11 does not unescape JSON strings.
 */
public final class JsonEncoding {
  /**
   * The column type for a hex-encoded string. It fits 800 four-byte characters, the maximum length
   * of a name in an order.
   */
  private static final String HEX = "VARCHAR(6400) CHARACTER SET ascii";

  /**
   * The encoding of SQL NULL. JSON_TABLE converts an array in a scalar column to NULL without a
   * warning, whereas MySQL 8.0.19 rejects a JSON null.
   */
  private static final String NULL = "[]";

  private final String collation;

  /**
   * Creates an encoding.
   *
   * @param collation the binary collation of the tables
   */
  public JsonEncoding(String collation) {
    this.collation = collation;
  }

  /** Returns the batch items as a SQL literal that needs no escaping. */
  public static <T> String literal(Batch<T> batch) {
    var json = new StringBuilder("'[");
    for (T item : batch.items()) {
      json.append(json.length() == 2 ? "[" : ",[");
      String separator = "";
      for (SqlColumn<T> column : batch.columns()) {
        json.append(separator);
        append(json, column.type(), column.value().apply(item));
        separator = ",";
      }
      json.append(']');
    }
    return json.append("]'").toString();
  }

  private static void append(StringBuilder json, SqlType type, @Nullable Object value) {
    if (value == null) {
      json.append(NULL);
    } else if (value instanceof Long) {
      json.append(value);
    } else if (value instanceof Boolean flag) {
      json.append(flag ? 1 : 0);
    } else {
      json.append('"').append(escapeFree(type, value)).append('"');
    }
  }

  /** Formats a value using only characters that need no escaping in SQL or JSON. */
  public static String escapeFree(SqlType type, Object value) {
    return switch (type) {
      case TEXT -> HexFormat.of().formatHex(((String) value).getBytes(StandardCharsets.UTF_8));
      case TIME -> LocalDateTime.ofInstant((Instant) value, ZoneOffset.UTC).toString();
      default -> value.toString();
    };
  }

  /** Returns the expression that decodes a column of the batch items. */
  public String decoded(SqlColumn<?> column) {
    String name = "d." + column.name();
    return column.type() == SqlType.TEXT ? decoded(name) : name;
  }

  /** Returns the expression that decodes a hex-encoded string. */
  public String decoded(String word) {
    return "CONVERT(UNHEX(" + word + ") USING utf8mb4) COLLATE " + collation;
  }

  /** Returns a FROM item that exposes the batch items as a table with the alias {@code d}. */
  public String table(List<? extends SqlColumn<?>> columns) {
    return IntStream.range(0, columns.size())
        .mapToObj(i -> column(columns.get(i), i))
        .collect(Collectors.joining(", ", "JSON_TABLE(?, '$[*]' COLUMNS (", ")) AS d"));
  }

  private String column(SqlColumn<?> column, int index) {
    String type =
        switch (column.type()) {
          case BIGINT -> "BIGINT";
          case TEXT -> HEX;
          case ENUM -> "VARCHAR(40) CHARACTER SET utf8mb4 COLLATE " + collation;
          case TIME -> "DATETIME(6)";
          case BOOLEAN -> "BOOLEAN";
        };
    return column.name() + " " + type + " PATH '$[" + index + "]'";
  }
}

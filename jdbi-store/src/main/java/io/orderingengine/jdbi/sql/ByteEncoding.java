package io.orderingengine.jdbi.sql;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/**
 * Reads strings and timestamps as raw bytes, bypassing the conversions of the session and the
 * driver. Under some settings, those conversions lose characters or shift timestamps by a time zone
 * offset.
 */
public final class ByteEncoding {
  private ByteEncoding() {}

  /**
   * Returns the select-list expression for a column. String and timestamp columns are cast to
   * bytes.
   */
  public static String selected(SqlType type, String column) {
    return type == SqlType.TEXT || type == SqlType.TIME ? "CAST(" + column + " AS BINARY)" : column;
  }

  public static @Nullable String text(ResultSet results, int column) throws SQLException {
    byte[] bytes = results.getBytes(column);
    return bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
  }

  /** Parses a UTC timestamp such as {@code 2026-03-01 12:00:00.123456}. */
  public static @Nullable Instant time(ResultSet results, int column) throws SQLException {
    byte[] digits = results.getBytes(column);
    return digits == null
        ? null
        : LocalDateTime.of(
                number(digits, 0, 4),
                number(digits, 5, 7),
                number(digits, 8, 10),
                number(digits, 11, 13),
                number(digits, 14, 16),
                number(digits, 17, 19),
                1_000 * number(digits, 20, 26))
            .toInstant(ZoneOffset.UTC);
  }

  private static int number(byte[] digits, int from, int until) {
    int number = 0;
    for (int i = from; i < until; i++) {
      number = 10 * number + digits[i] - '0';
    }
    return number;
  }
}

package io.orderingengine.jdbi.imports;

import io.orderingengine.jdbi.imports.KnownColumn.ValueType;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads one column of a source result set: numbers as {@link BigDecimal}, timestamps as {@link
 * Instant}, unambiguous flags as {@link Boolean}, and everything else as text.
 *
 * @param index the column's position in the result set, starting at 1
 */
record SourceColumnReader(String name, ValueType valueType, SourceColumn column, int index) {
  private static final String NO_DATE = "0000-00-00";

  /** Matches ambiguous numbers such as "1.200", which means 1200 in some countries. */
  private static final String THOUSANDS = "-?[1-9]\\d{0,2}\\.\\d{3}";

  /** A value that cannot be parsed, such as a word in a numeric column. */
  record UnreadableValue(String text) {}

  /**
   * Returns the column's value in the current row: null if empty, or an {@link UnreadableValue} if
   * it cannot be parsed.
   */
  @Nullable Object read(ResultSet row, ZoneId zone) {
    try {
      return switch (valueType) {
        case ID, AMOUNT, COUNT -> number(row);
        case TIME -> time(row, zone);
        case END -> end(row, zone);
        case FLAG -> flag(row);
        case TEXT -> row.getString(index);
      };
    } catch (SQLException | RuntimeException e) {
      return unreadable(row, e);
    }
  }

  /** Returns whether a number of this column could be an amount such as 50.00 euros. */
  boolean mayBeInMajorUnits(BigDecimal number) {
    return valueType == ValueType.AMOUNT
        && number.signum() != 0
        && (number.scale() > 0 || column.isFloating() || column.hasFreeScale());
  }

  /** Returns whether a time of this column may depend on the shop's zone. An end is a local day. */
  boolean needsZone() {
    return valueType == ValueType.END || !column.isInstant();
  }

  /**
   * Handles a failure to read a value. Returns null for MySQL's zero date, which the driver
   * rejects. Returns an {@link UnreadableValue} for any other value.
   */
  private @Nullable Object unreadable(ResultSet row, Exception cause) {
    String message = String.valueOf(cause.getMessage());
    try {
      String text = row.getString(index);
      return text == null || text.startsWith(NO_DATE) ? null : new UnreadableValue(text);
    } catch (SQLException | RuntimeException alsoFailed) {
      boolean isNoDate = message.toLowerCase(Locale.ROOT).contains("zero date");
      return isNoDate ? null : new UnreadableValue(message);
    }
  }

  private @Nullable Object number(ResultSet row) throws SQLException {
    if (column.isFloating()) {
      Object value = row.getObject(index);
      return value == null ? null : new BigDecimal(value.toString());
    }
    if (column.isText()) {
      String text = Objects.requireNonNullElse(row.getString(index), "").strip();
      return text.isEmpty()
          ? null
          : text.matches(THOUSANDS) ? new UnreadableValue(text) : new BigDecimal(text);
    }
    return row.getBigDecimal(index);
  }

  private @Nullable Object flag(ResultSet row) throws SQLException {
    if (column.isFlag()) {
      boolean value = row.getBoolean(index);
      return row.wasNull() ? null : (Object) value;
    }
    String text = row.getString(index);
    if (text == null || text.isBlank()) {
      return null;
    }
    String word = text.strip().toLowerCase(Locale.ROOT);
    if (word.matches("1|1\\.0+|t|true|y|yes|on|b'1'|\\x01|ja|j|oui|si|예")) {
      return true;
    }
    return word.matches("0|0\\.0+|f|false|n|no|off|b'0'|\\x00|nein|non|아니오")
        ? (Object) false
        : new UnreadableValue(text);
  }

  /**
   * Reads the end of a validity period. If the value has no time of day, or the time is midnight,
   * returns the end of that day.
   */
  private @Nullable Instant end(ResultSet row, ZoneId zone) throws SQLException {
    Instant time = time(row, zone);
    if (time == null) {
      return null;
    }
    ZonedDateTime end = time.atZone(zone);
    return end.toLocalTime().equals(LocalTime.MIDNIGHT) ? end.plusDays(1).toInstant() : time;
  }

  private @Nullable Instant time(ResultSet row, ZoneId zone) throws SQLException {
    if (column.isText() || column.isNumber() || column.type() == Types.DATE) {
      return TimestampParser.parse(row.getString(index), zone);
    }
    if (column.isInstant()) {
      return timeOf(row, OffsetDateTime.class, OffsetDateTime::toInstant, Timestamp::toInstant);
    }
    return timeOf(
        row,
        LocalDateTime.class,
        time -> time.atZone(zone).toInstant(),
        time -> time.toLocalDateTime().atZone(zone).toInstant());
  }

  /** Reads a java.time value, falling back to {@link Timestamp} for older drivers. */
  private <T> @Nullable Instant timeOf(
      ResultSet row, Class<T> type, Function<T, Instant> read, Function<Timestamp, Instant> old)
      throws SQLException {
    try {
      T time = row.getObject(index, type);
      return time == null ? null : read.apply(time);
    } catch (SQLException | RuntimeException | AbstractMethodError unknownType) {
      Timestamp time = row.getTimestamp(index);
      return time == null ? null : old.apply(time);
    }
  }
}

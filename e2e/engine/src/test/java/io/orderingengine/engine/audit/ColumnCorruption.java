package io.orderingengine.engine.audit;

import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TableColumn;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A deliberate corruption that replaces the value of one column in one row. */
record ColumnCorruption<R extends Row>(
    Table<R> table, TableColumn<R> field, R row, @Nullable Object after) {
  static final String UNKNOWN_KIND = "OTHER";

  /** The time and text columns that determine whether a row counts toward a total. */
  private static final Set<String> STATUS_COLUMNS =
      Set.of(
          "done_at",
          "failed_at",
          "paid_at",
          "used_at",
          "check_at",
          "voided_at",
          "released_at",
          "kind");

  private static final Instant LATER = Instant.parse("2027-01-01T00:00:00Z");

  /**
   * Returns whether a column should be corrupted. This applies to columns that may hold money or
   * stock, and to status columns that affect a total.
   */
  static boolean appliesTo(TableColumn<?> column) {
    boolean isId = column.name().equals("id") || column.name().endsWith("_id");
    boolean isTimeOrText = column.type() == String.class || column.type() == Instant.class;
    return STATUS_COLUMNS.contains(column.name()) || !(isId || isTimeOrText);
  }

  static <R extends Row> Stream<ColumnCorruption<?>> of(
      Table<R> table, TableColumn<R> column, R row) {
    return values(column.type(), column.get(row))
        .filter(after -> !Objects.equals(after, column.get(row)))
        .map(after -> new ColumnCorruption<>(table, column, row, after));
  }

  /** Returns the qualified column name, such as {@code order.status}. */
  String column() {
    return name(table, field);
  }

  @Nullable Object before() {
    return field.get(row);
  }

  ColumnCorruption<R> with(@Nullable Object value) {
    return new ColumnCorruption<>(table, field, row, value);
  }

  R result() {
    return table.row(
        table.columns().stream().map(each -> each.equals(field) ? after : each.get(row)).toArray());
  }

  static String name(Table<?> table, TableColumn<?> column) {
    return table.name() + "." + column.name();
  }

  private static Stream<?> values(Class<?> type, @Nullable Object value) {
    if (type.isEnum()) {
      return Stream.of(type.getEnumConstants());
    }
    if (type == Instant.class) {
      return Stream.of(value == null ? LATER : null);
    }
    if (type == String.class) {
      return Stream.of(
          null,
          "REFUND",
          "REPLACED",
          "REVERSAL",
          "OFFSET_REVERSAL",
          "REINSTATEMENT",
          "NET_REVERSAL",
          UNKNOWN_KIND);
    }
    if (value instanceof Boolean flag) {
      return Stream.of(!flag);
    }
    return value instanceof Long number && number != 0
        ? Stream.of(number + 1, number - 1)
        : Stream.of(1L);
  }

  @Override
  public String toString() {
    return "%s of row %s from %s to %s".formatted(column(), row.id(), before(), after);
  }
}

package io.orderingengine.contract;

import io.orderingengine.spi.Column.Kind;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TableColumn;
import java.util.List;
import java.util.stream.Stream;

/** A column that updates can change, together with its table. */
record MutableColumn<R extends Row>(Table<R> table, TableColumn<R> column) {
  /** Returns the mutable columns of all tables. */
  static Stream<MutableColumn<?>> all() {
    return Table.WITH_ID.stream().flatMap(table -> of(table).stream());
  }

  static <R extends Row> List<MutableColumn<R>> of(Table<R> table) {
    return table.columns().stream()
        .filter(column -> column.guard() != Kind.FIXED && column.guard() != Kind.KEY)
        .map(column -> new MutableColumn<>(table, column))
        .toList();
  }

  Kind guard() {
    return column.guard();
  }

  Object get(R row) {
    return column.get(row);
  }

  /** Returns a copy of {@code row} with {@code value} in this column. */
  R with(R row, Object value) {
    return table.row(
        table.columns().stream().map(each -> each == column ? value : each.get(row)).toArray());
  }

  @Override
  public String toString() {
    return table + "." + column;
  }
}

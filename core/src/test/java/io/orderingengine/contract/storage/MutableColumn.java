package io.orderingengine.contract.storage;

import io.orderingengine.spi.Column.Kind;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TableColumn;
import java.util.List;
import java.util.stream.Stream;

/** A column that updates can change, together with its table. */
public record MutableColumn<R extends Row>(Table<R> table, TableColumn<R> column) {
  /** Returns the mutable columns of all tables. */
  public static Stream<MutableColumn<?>> all() {
    return Table.WITH_ID.stream().flatMap(table -> of(table).stream());
  }

  public static <R extends Row> List<MutableColumn<R>> of(Table<R> table) {
    return table.columns().stream()
        .filter(column -> column.guard() != Kind.FIXED && column.guard() != Kind.KEY)
        .map(column -> new MutableColumn<>(table, column))
        .toList();
  }

  public Kind guard() {
    return column.guard();
  }

  public Object get(R row) {
    return column.get(row);
  }

  /** Returns a copy of {@code row} with {@code value} in this column. */
  public R with(R row, Object value) {
    return table.row(
        table.columns().stream().map(each -> each == column ? value : each.get(row)).toArray());
  }

  @Override
  public String toString() {
    return table + "." + column;
  }
}

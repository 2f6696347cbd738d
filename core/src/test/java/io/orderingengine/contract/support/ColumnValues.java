package io.orderingengine.contract.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.spi.Table;
import io.orderingengine.spi.TableColumn;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** Builds rows from the few columns that matter to a test. */
public final class ColumnValues {
  private ColumnValues() {}

  /** Returns a row with these leading columns. The other columns are null or false. */
  public static <R> R row(Table<R> table, Object... leading) {
    List<TableColumn<R>> columns = table.columns();
    Object[] values = Arrays.copyOf(leading, columns.size());
    for (int i = leading.length; i < values.length; i++) {
      values[i] = columns.get(i).type() == boolean.class ? Boolean.FALSE : null;
    }
    return table.row(values);
  }

  /** Returns a copy of a row with new values, which are keyed by column name. */
  public static <R> R with(Table<R> table, R row, Map<String, ?> values) {
    R copy = row;
    for (Map.Entry<String, ?> value : values.entrySet()) {
      copy = with(table, copy, value.getKey(), value.getValue());
    }
    return copy;
  }

  /** Returns a copy of a row with a new value, which may be null, in the named column. */
  public static <R> R with(Table<R> table, R row, String column, Object value) {
    assertThat(table.columns()).map(TableColumn::name).contains(column);
    return table.row(
        table.columns().stream()
            .map(each -> each.name().equals(column) ? value : each.get(row))
            .toArray());
  }
}

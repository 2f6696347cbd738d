package io.orderingengine.jdbi.rows;

import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlType;
import io.orderingengine.spi.Changes.Update;
import io.orderingengine.spi.Column;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.TableColumn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the SQL of an UPDATE from each column's {@link Column.Kind}. Most updates change only
 * counters such as the stock. They use a shorter variant, which checks that the state columns are
 * unchanged but does not write them.
 */
final class UpdateSql<R extends Row> {
  final List<SqlColumn<Update<R>>> columns = new ArrayList<>();
  final String sql;

  /**
   * The statement that only checks the guard, with a shared lock; null if the database has none.
   */
  final @Nullable String sharedGuard;

  private final List<SqlColumn<R>> states = new ArrayList<>();
  private final List<SqlColumn<R>> replaceableKeys = new ArrayList<>();
  private final boolean writesStates;
  private final boolean writesKeys;
  private final List<String> set = new ArrayList<>();
  private final List<String> guards = new ArrayList<>(List.of("TRUE"));
  private final SqlSyntax syntax;

  UpdateSql(
      TableMapping<R> rows,
      boolean writesStates,
      boolean writesKeys,
      List<SqlColumn<R>> unused,
      SqlSyntax syntax) {
    this.syntax = syntax;
    this.writesStates = writesStates;
    this.writesKeys = writesKeys;
    columns.add(new SqlColumn<>("id", SqlType.BIGINT, update -> update.after().id()));
    for (int i = 0; i < rows.columns.size(); i++) {
      SqlColumn<R> column = rows.columns.get(i);
      TableColumn<R> model = rows.table.columns().get(i);
      if (model.guard() == Column.Kind.STATE && unused.contains(column)) {
        guards.add("t." + column.name() + " IS NULL");
      } else {
        add(column, model);
      }
    }
    String guard = String.join(" AND ", guards);
    sql = syntax.update(rows.name, columns, String.join(", ", set), guard);
    sharedGuard = syntax.sharedGuard(rows.name, columns, guard);
  }

  /** Returns whether the UPDATE assigns at least one column. */
  boolean isPossible() {
    return !set.isEmpty();
  }

  /**
   * Returns the state columns that are null before and after every update, and so need no values.
   */
  List<SqlColumn<R>> unusedStates(List<Update<R>> updates) {
    List<R> rows = new ArrayList<>();
    updates.forEach(
        update -> {
          rows.add(update.before());
          rows.add(update.after());
        });
    return states.stream().filter(state -> !state.hasValueIn(rows)).toList();
  }

  boolean keepsStates(Update<R> update) {
    return keeps(states, update);
  }

  boolean replacesKey(Update<R> update) {
    return !keeps(replaceableKeys, update);
  }

  private boolean keeps(List<SqlColumn<R>> compared, Update<R> update) {
    for (SqlColumn<R> column : compared) {
      Function<R, @Nullable Object> value = column.value();
      if (!Objects.equals(value.apply(update.before()), value.apply(update.after()))) {
        return false;
      }
    }
    return true;
  }

  private void add(SqlColumn<R> column, TableColumn<R> model) {
    String seen = "t." + column.name();
    switch (model.guard()) {
      case FIXED, KEY -> {
        if (model.isErasable()) {
          setState(
              column,
              () -> "CASE WHEN " + next(column) + " IS NULL THEN NULL ELSE " + seen + " END");
        } else if (model.isReplaceable()) {
          setKey(column);
        }
      }
      case COUNTER -> {
        String moved =
            seen + " + " + item("more_", column, SqlType.BIGINT, u -> difference(column, u));
        set(column, moved);
        guards.add(moved + " >= 0");
      }
      case STATE -> {
        guards.add(isUnchanged(column));
        setState(column, () -> next(column));
      }
      case TIME -> set(column, "GREATEST(" + seen + ", " + next(column) + ")");
    }
  }

  /** Checks and writes the key only in the rows whose update replaces it. */
  private void setKey(SqlColumn<R> column) {
    replaceableKeys.add(column);
    if (writesKeys) {
      String keeps = item("keeps_", column, SqlType.BIGINT, u -> replacesKey(u) ? 0L : 1L) + " = 1";
      guards.add("(" + keeps + " OR " + isUnchanged(column) + ")");
      set(
          column,
          "CASE WHEN %s THEN t.%s ELSE %s END".formatted(keeps, column.name(), next(column)));
    }
  }

  private String isUnchanged(SqlColumn<R> column) {
    return syntax.nullSafeEquals(
        "t." + column.name(),
        item("seen_", column, column.type(), u -> column.value().apply(u.before())));
  }

  private String next(SqlColumn<R> column) {
    return item("next_", column, column.type(), u -> column.value().apply(u.after()));
  }

  /**
   * Adds a column to the batch of rows that the UPDATE receives, and returns the column's SQL
   * expression.
   */
  private String item(
      String prefix,
      SqlColumn<R> column,
      SqlType type,
      Function<Update<R>, @Nullable Object> value) {
    var item = new SqlColumn<>(prefix + column.name(), type, value);
    columns.add(item);
    return syntax.itemColumn(item);
  }

  private void set(SqlColumn<R> column, String value) {
    set.add(column.name() + " = " + value);
  }

  private void setState(SqlColumn<R> column, Supplier<String> value) {
    states.add(column);
    if (writesStates) {
      set(column, value.get());
    }
  }

  private static <R extends Row> long difference(SqlColumn<R> column, Update<R> update) {
    Object before = Objects.requireNonNull(column.value().apply(update.before()));
    Object after = Objects.requireNonNull(column.value().apply(update.after()));
    return (long) after - (long) before;
  }
}

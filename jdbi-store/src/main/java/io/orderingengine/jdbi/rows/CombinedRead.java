package io.orderingengine.jdbi.rows;

import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement.RowHandler;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlType;
import io.orderingengine.spi.FoundRows;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TableColumn;
import io.orderingengine.spi.UniqueKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads rows of several tables with one SELECT. At READ COMMITTED, that is the only way to see all
 * of them at one moment, because each statement takes its own snapshot. Single-use; not
 * thread-safe.
 *
 * <p>Each table is an outer join. The batch item with index n holds the nth key of every table, so
 * the result has as many lines as the table with the most keys. If the database {@linkplain
 * SqlSyntax#prefersConstantKeys prefers it}, a few keys are constants instead, and the result has
 * one line per combination of rows.
 */
final class CombinedRead {
  private static final int MAX_CONSTANT_JOINS = 12;
  private static final int MAX_COMBINATIONS = 16;

  private final SqlSyntax syntax;
  private final List<TableMapping<?>> mappings;
  private final RowKeys keys;
  private final FoundRows found;
  private final boolean hasConstantKeys;
  private final List<Join> joins = new ArrayList<>();
  private final List<SqlColumn<Integer>> values = new ArrayList<>();
  private final List<RowHandler> readers = new ArrayList<>();
  private int nextColumn = 1;
  private int items = 1;

  /** A joined table, and the condition on its alias. */
  record Join(Table<?> table, String condition, boolean isById) {}

  /** Creates a read into {@code found}. {@code mappings} is indexed by the tables' ordinals. */
  CombinedRead(SqlSyntax syntax, List<TableMapping<?>> mappings, RowKeys keys, FoundRows found) {
    this.syntax = syntax;
    this.mappings = mappings;
    this.keys = keys;
    this.found = found;
    hasConstantKeys = hasConstantKeys(syntax, keys);
  }

  /** Returns whether the keys become constants, which is faster than one statement per table. */
  static boolean hasConstantKeys(SqlSyntax syntax, RowKeys keys) {
    if (!syntax.prefersConstantKeys()) {
      return false;
    }
    int joins = keys.tables().size() + keys.uniqueKeys().size();
    double lines =
        keys.tables().stream()
            .mapToDouble(table -> keys.ids(table).size())
            .reduce(1, (a, b) -> a * b);
    return joins > 0 && joins <= MAX_CONSTANT_JOINS && lines <= MAX_COMBINATIONS;
  }

  /** Returns the requested unique keys by table, in the order of the tables. */
  static Map<Table<?>, List<UniqueKey<?>>> uniqueKeysByTable(RowKeys keys) {
    Map<Table<?>, List<UniqueKey<?>>> all = new TreeMap<>(Comparator.comparingInt(Table::ordinal));
    for (UniqueKey<?> key : keys.uniqueKeys()) {
      all.computeIfAbsent(key.table(), none -> new ArrayList<>()).add(key);
    }
    return all;
  }

  /**
   * Returns the statement.
   *
   * @param texts the SQL of earlier reads, which is slow to build
   */
  Select<?> select(Map<List<Join>, String> texts) {
    keys.tables().forEach(table -> byId(table, keys.ids(table)));
    if (hasConstantKeys) {
      keys.uniqueKeys().forEach(key -> byKey(key.table(), List.of(key)));
    } else {
      uniqueKeysByTable(keys).forEach(this::byKey);
    }
    return new Select<>(
        hasConstantKeys ? sql() : texts.computeIfAbsent(joins, unknown -> sql()),
        values,
        IntStream.range(0, items).boxed().toList(),
        line -> {
          for (RowHandler reader : readers) {
            reader.take(line);
          }
        });
  }

  private String sql() {
    var columns = new StringJoiner(", ", "SELECT ", " FROM ");
    var from = new StringBuilder(hasConstantKeys ? "(SELECT 1) AS one" : syntax.itemTable(values));
    for (int i = 0; i < joins.size(); i++) {
      Join join = joins.get(i);
      TableMapping<?> mapping = mappings.get(join.table.ordinal());
      columns.add(mapping.select("t" + i));
      from.append(
          syntax.outerJoinClause(
              mapping.name, "t" + i, join.condition, join.isById && !hasConstantKeys));
    }
    String noCache = syntax.noCacheCondition();
    return columns + from.toString() + (noCache.isEmpty() ? "" : " WHERE TRUE" + noCache);
  }

  private <R extends Row> void byId(Table<R> table, RowIds ids) {
    String alias = nextAlias();
    String condition =
        hasConstantKeys
            ? LongStream.of(ids.toArray())
                .mapToObj(id -> value(SqlType.BIGINT, 1, item -> id))
                .collect(Collectors.joining(", ", ".id IN (", ")"))
            : ".id = " + value(SqlType.BIGINT, ids.size(), ids::get);
    join(table, alias + condition, /* isById= */ true, row -> found.add(table, row));
    if (table == Table.ISSUED_COUPONS) {
      String parent = nextAlias() + ".id = " + alias + ".coupon_id";
      join(Table.COUPONS, parent, /* isById= */ true, found::bring);
    }
  }

  private <R> void byKey(Table<R> table, List<UniqueKey<?>> wanted) {
    var condition = new StringJoiner(" AND ");
    for (int i = 0; i < table.keyColumns().size(); i++) {
      int part = i;
      TableColumn<R> column = table.keyColumns().get(i);
      String value =
          value(SqlType.of(column.type()), wanted.size(), n -> wanted.get(n).values().get(part));
      condition.add(nextAlias() + "." + column.name() + " = " + value);
    }
    join(
        table,
        condition.toString(),
        /* isById= */ false,
        row -> found.add(Objects.requireNonNull(table.keyOf(row)), row));
  }

  /** Adds a column that has a value in the first {@code count} batch items. */
  private String value(SqlType type, int count, Function<Integer, Object> nth) {
    Function<Integer, @Nullable Object> orNull = item -> item < count ? nth.apply(item) : null;
    var column = new SqlColumn<>("key" + values.size(), type, orNull);
    values.add(column);
    items = Math.max(items, count);
    return syntax.itemColumn(column);
  }

  private String nextAlias() {
    return "t" + joins.size();
  }

  /** Adds a join. The first column of every table is null only for a missing row. */
  private <R> void join(Table<R> table, String condition, boolean isById, Consumer<R> each) {
    TableMapping<?> mapping = mappings.get(table.ordinal());
    int first = nextColumn;
    nextColumn += mapping.columns.size();
    joins.add(new Join(table, condition, isById));
    readers.add(
        line -> {
          if (line.getObject(first) != null) {
            each.accept(table.rowType().cast(mapping.read(line, first)));
          }
        });
  }
}

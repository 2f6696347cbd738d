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
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Reads a few rows of several tables with one SELECT, as outer joins on constant keys. The result
 * has one line per combination of rows. Single-use; not thread-safe.
 */
final class CombinedRead {
  private static final int MAX_JOINS = 12;
  private static final int MAX_LINES = 16;

  private final SqlSyntax syntax;
  private final List<TableMapping<?>> mappings;
  private final FoundRows found;
  private final StringJoiner columns = new StringJoiner(", ");
  private final StringBuilder joins = new StringBuilder();
  private final List<SqlColumn<Object>> values = new ArrayList<>();
  private final List<RowHandler> readers = new ArrayList<>();
  private int nextColumn = 1;

  /** Creates a read into {@code found}. {@code mappings} is indexed by the tables' ordinals. */
  CombinedRead(SqlSyntax syntax, List<TableMapping<?>> mappings, FoundRows found) {
    this.syntax = syntax;
    this.mappings = mappings;
    this.found = found;
  }

  static boolean fits(RowKeys keys) {
    int joins = keys.tables().size() + keys.uniqueKeys().size();
    double lines =
        keys.tables().stream()
            .mapToDouble(table -> keys.ids(table).size())
            .reduce(1, (a, b) -> a * b);
    return joins > 0 && joins <= MAX_JOINS && lines > 0 && lines <= MAX_LINES;
  }

  Select<?> of(RowKeys keys) {
    keys.tables().forEach(table -> byId(table, keys.ids(table)));
    keys.uniqueKeys().forEach(this::byKey);
    return new Select<>(
        "SELECT " + columns + " FROM (SELECT 1) AS one" + joins,
        values,
        List.of(keys),
        line -> {
          for (RowHandler reader : readers) {
            reader.take(line);
          }
        });
  }

  private <R extends Row> void byId(Table<R> table, RowIds ids) {
    String alias = nextAlias();
    String list =
        LongStream.of(ids.toArray())
            .mapToObj(id -> value(SqlType.BIGINT, id))
            .collect(Collectors.joining(", "));
    join(table, alias + ".id IN (" + list + ")", row -> found.add(table, row));
    if (table == Table.ISSUED_COUPONS) {
      join(Table.COUPONS, nextAlias() + ".id = " + alias + ".coupon_id", found::bring);
    }
  }

  private <R> void byKey(UniqueKey<R> key) {
    var condition = new StringJoiner(" AND ");
    for (int i = 0; i < key.values().size(); i++) {
      TableColumn<R> column = key.table().keyColumns().get(i);
      condition.add(
          nextAlias()
              + "."
              + column.name()
              + " = "
              + value(SqlType.of(column.type()), key.values().get(i)));
    }
    join(
        key.table(),
        condition.toString(),
        row -> found.add(Objects.requireNonNull(key.table().keyOf(row)), row));
  }

  private String value(SqlType type, Object value) {
    var column = new SqlColumn<>("key" + values.size(), type, item -> value);
    values.add(column);
    return syntax.itemColumn(column);
  }

  private String nextAlias() {
    return "t" + readers.size();
  }

  /**
   * Adds a join. The first column of every table is a number that is null only for a missing row.
   */
  private <R> void join(Table<R> table, String condition, Consumer<R> each) {
    TableMapping<?> mapping = mappings.get(table.ordinal());
    int first = nextColumn;
    nextColumn += mapping.columns.size();
    columns.add(mapping.select(nextAlias()));
    joins.append(" LEFT JOIN " + mapping.name + " AS " + nextAlias() + " ON " + condition);
    Set<Long> seen = new HashSet<>();
    readers.add(
        line -> {
          long id = line.getLong(first);
          if (!line.wasNull() && seen.add(id)) {
            each.accept(table.rowType().cast(mapping.read(line, first)));
          }
        });
  }
}

package io.orderingengine.jdbi.rows;

import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlType;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.FoundRows;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.TableColumn;
import io.orderingengine.spi.UniqueKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the statements that read rows by key: one statement per table and key type, regardless of
 * the number of keys, or one {@link CombinedRead}. All rows of a read belong to one moment.
 */
public final class ReadStatements {
  private static final List<SqlColumn<Long>> ID =
      List.of(new SqlColumn<>("id", SqlType.BIGINT, id -> id));

  private final Map<Table<?>, SelectById<?>> byId;
  private final Map<Table<?>, SelectByKey<?>> byKey;

  private final SqlSyntax syntax;
  private final List<TableMapping<?>> mappings;
  private final Isolation isolation;
  private final Map<List<CombinedRead.Join>, String> combinedTexts = new ConcurrentHashMap<>();

  /** What keeps a commit from falling between the reads of two tables. */
  private enum Isolation {
    SNAPSHOT,
    ONE_STATEMENT,
    LOCKS
  }

  /** Returns the variant for a transaction whose statements share one snapshot. */
  public static ReadStatements inSnapshot(StoreTables tables) {
    return new ReadStatements(tables, Isolation.SNAPSHOT);
  }

  /** Returns the variant that works at every isolation level, and without a transaction. */
  public static ReadStatements asOneStatement(StoreTables tables) {
    return new ReadStatements(tables, Isolation.ONE_STATEMENT);
  }

  /**
   * Returns a variant that locks the rows that it reads by id, in the {@link LockOrder}. The
   * variant does not join issued coupons to their coupons.
   */
  public static ReadStatements locking(StoreTables tables) {
    return new ReadStatements(tables, Isolation.LOCKS);
  }

  private ReadStatements(StoreTables tables, Isolation isolation) {
    this.isolation = isolation;
    syntax = tables.syntax();
    mappings = TableMapping.all(tables);
    byId =
        Table.WITH_ID.stream()
            .collect(Collectors.toMap(table -> table, table -> byId(table, tables, lockOf(table))));
    byKey =
        Table.ALL.stream()
            .filter(table -> !table.keyColumns().isEmpty())
            .collect(
                Collectors.toMap(
                    table -> table, table -> byKey(new TableMapping<>(table, tables), syntax)));
  }

  private String lockOf(Table<?> table) {
    if (isolation != Isolation.LOCKS) {
      return "";
    }
    return table == Table.USERS ? syntax.sharedLockOfTarget() : syntax.lockClause();
  }

  private static List<Long> list(RowIds ids) {
    return LongStream.of(ids.toArray()).boxed().toList();
  }

  /** Reads a table's rows by id. Issued coupons are read together with their coupons. */
  private record SelectById<R extends Row>(
      TableMapping<R> rows, @Nullable TableMapping<CouponRow> coupons, String sql) {
    Select<?> of(RowKeys keys, FoundRows found) {
      return new Select<>(sql, ID, list(keys.ids(rows.table)), results -> take(results, found));
    }

    private void take(ResultSet results, FoundRows found) throws SQLException {
      found.add(rows.table, rows.read(results, 1));
      if (coupons != null) {
        found.bring(coupons.read(results, 1 + rows.columns.size()));
      }
    }
  }

  private static <R extends Row> SelectById<R> byId(
      Table<R> table, StoreTables tables, String lock) {
    SqlSyntax syntax = tables.syntax();
    var rows = new TableMapping<>(table, tables);
    if (table != Table.ISSUED_COUPONS || !lock.isEmpty()) {
      String from = syntax.fromClause(rows.name, "", ID) + syntax.noCacheCondition() + lock;
      return new SelectById<>(rows, null, "SELECT " + rows.select("t") + from);
    }
    var coupons = new TableMapping<>(Table.COUPONS, tables);
    String join = syntax.joinClause(coupons.name, "c", "id", "t.coupon_id");
    String from = syntax.fromClause(rows.name, join, ID) + syntax.noCacheCondition();
    return new SelectById<>(
        rows, coupons, "SELECT " + rows.select("t") + ", " + coupons.select("c") + from);
  }

  /** Reads a table's rows by unique key. */
  private record SelectByKey<R>(
      TableMapping<R> rows, String sql, List<SqlColumn<UniqueKey<?>>> columns) {
    Select<?> of(List<UniqueKey<?>> keys, FoundRows found) {
      return new Select<>(sql, columns, keys, results -> add(rows.read(results, 1), found));
    }

    private void add(R row, FoundRows found) {
      found.add(Objects.requireNonNull(rows.table.keyOf(row)), row);
    }
  }

  private static <R> SelectByKey<R> byKey(TableMapping<R> rows, SqlSyntax syntax) {
    List<TableColumn<R>> key = rows.table.keyColumns();
    List<SqlColumn<UniqueKey<?>>> columns =
        IntStream.range(0, key.size()).mapToObj(i -> column(key.get(i), i)).toList();
    String from = syntax.fromClause(rows.name, "", columns) + syntax.noCacheCondition();
    return new SelectByKey<>(rows, "SELECT " + rows.select("t") + from, columns);
  }

  private static SqlColumn<UniqueKey<?>> column(TableColumn<?> column, int index) {
    SqlType type = SqlType.of(column.type());
    return new SqlColumn<>(column.name(), type, key -> key.values().get(index));
  }

  /** Returns the statements that read the rows for {@code keys} into {@code found}. */
  public List<Select<?>> of(RowKeys keys, FoundRows found) {
    if (combines(keys)) {
      return List.of(new CombinedRead(syntax, mappings, keys, found).select(combinedTexts));
    }
    List<Select<?>> selects = new ArrayList<>();
    List<Table<?>> tables = new ArrayList<>(keys.tables());
    if (isolation == Isolation.LOCKS) {
      tables.sort(LockOrder.USER_LAST);
    }
    for (Table<?> table : tables) {
      selects.add(Objects.requireNonNull(byId.get(table)).of(keys, found));
    }
    CombinedRead.uniqueKeysByTable(keys)
        .forEach(
            (table, own) -> selects.add(Objects.requireNonNull(byKey.get(table)).of(own, found)));
    return selects;
  }

  private boolean combines(RowKeys keys) {
    return switch (isolation) {
      case LOCKS -> false;
      case SNAPSHOT -> CombinedRead.hasConstantKeys(syntax, keys);
      case ONE_STATEMENT ->
          CombinedRead.hasConstantKeys(syntax, keys)
              || keys.tables().size() + keys.uniqueKeys().size() > 1;
    };
  }
}

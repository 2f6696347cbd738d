package io.orderingengine.jdbi.rows;

import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlType;
import io.orderingengine.spi.Column;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Table;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Builds the statements that lock rows by id, or detect their locks. Thread-safe. */
public final class LockStatements {
  private static final List<SqlColumn<Long>> ID =
      List.of(new SqlColumn<>("id", SqlType.BIGINT, id -> id));

  private final Map<Table<?>, String> selects;
  private final SqlSyntax syntax;
  private final boolean sharesUsers;

  public LockStatements(StoreTables tables) {
    syntax = tables.syntax();
    sharesUsers = tables.database().insertsLockReferencedRows();
    selects =
        Table.WITH_ID.stream()
            .filter(LockStatements::isUpdatable)
            .collect(
                Collectors.toMap(
                    table -> table,
                    table -> "SELECT t.id" + syntax.fromClause(tables.name(table.name()), "", ID)));
  }

  private static boolean isUpdatable(Table<?> table) {
    return table.columns().stream()
        .anyMatch(
            column -> column.guard() == Column.Kind.COUNTER || column.guard() == Column.Kind.STATE);
  }

  /** Sends statements in one round trip. */
  @FunctionalInterface
  public interface Sender {
    void send(List<Select<?>> selects) throws SQLException;
  }

  /** Returns the rows on which other transactions hold any lock. */
  public RowKeys findLocked(RowKeys keys, Sender sender) throws SQLException {
    return skipped(keys, table -> syntax.lockClause(), sender);
  }

  /** Locks the rows that are free, as a commit would, and returns the other rows. */
  public RowKeys tryLock(RowKeys keys, Sender sender) throws SQLException {
    return skipped(keys, this::lockOf, sender);
  }

  /**
   * Returns the statements that wait for the rows, in the {@link LockOrder} of the application's
   * transactions.
   */
  public List<Select<?>> await(RowKeys keys, Duration timeout) {
    return keys.tables().stream()
        .filter(selects::containsKey)
        .sorted(
            sharesUsers ? LockOrder.USER_LAST : Comparator.<Table<?>>comparingInt(Table::ordinal))
        .<Select<?>>map(
            table ->
                select(
                    table,
                    keys.ids(table),
                    lockOf(table) + syntax.lockWaitClause(timeout),
                    id -> {}))
        .toList();
  }

  private String lockOf(Table<?> table) {
    return sharesUsers && table == Table.USERS ? syntax.sharedLockOfTarget() : syntax.lockClause();
  }

  /** Compares a plain read with a {@code SKIP LOCKED} read. */
  private RowKeys skipped(RowKeys keys, Function<Table<?>, String> lock, Sender sender)
      throws SQLException {
    Map<Table<? extends Row>, Set<Long>> skipped = new HashMap<>();
    List<Select<?>> probes = new ArrayList<>();
    for (Table<? extends Row> table : keys.tables()) {
      if (selects.containsKey(table)) {
        Set<Long> ids = new HashSet<>();
        skipped.put(table, ids);
        probes.add(select(table, keys.ids(table), "", ids::add));
        probes.add(select(table, keys.ids(table), lock.apply(table) + " SKIP LOCKED", ids::remove));
      }
    }
    if (!probes.isEmpty()) {
      sender.send(probes);
    }
    RowKeys.Builder found = RowKeys.builder();
    skipped.forEach((table, ids) -> found.rows(table, RowIds.of(ids, Long::longValue)));
    return found.build();
  }

  private Select<?> select(Table<?> table, RowIds rows, String clause, Consumer<Long> found) {
    List<Long> ids = LongStream.of(rows.toArray()).boxed().toList();
    return new Select<>(selects.get(table) + clause, ID, ids, row -> found.accept(row.getLong(1)));
  }
}

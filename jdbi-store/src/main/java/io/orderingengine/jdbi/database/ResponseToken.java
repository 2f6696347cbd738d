package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.RowHandler;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * A random number that a round trip selects, to prove that the response belongs to that round trip.
 * Not thread-safe.
 */
public final class ResponseToken implements RowHandler {
  private final long token = ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
  private boolean hasArrived;
  private @Nullable String lastColumn;

  /**
   * Returns the statements with the token's query. The query follows the statements that begin or
   * repair a transaction, as PostgreSQL requires. It precedes all other results and the COMMIT, so
   * that no foreign row or update count is used.
   */
  public List<SqlStatement> addTo(List<? extends SqlStatement> statements, SqlSyntax syntax) {
    return insert(syntax.selectToken(token, this), statements);
  }

  /** Also selects the {@linkplain #value number} that a subquery returns, without a round trip. */
  public List<SqlStatement> addTo(
      List<? extends SqlStatement> statements, SqlSyntax syntax, String subquery) {
    return insert(withColumn(syntax.selectToken(token, this), subquery), statements);
  }

  private static <T> Select<T> withColumn(Select<T> select, String subquery) {
    return new Select<>(
        select.sql() + ", (" + subquery + ")", select.columns(), select.items(), select.each());
  }

  private static List<SqlStatement> insert(
      Select<?> query, List<? extends SqlStatement> statements) {
    List<SqlStatement> all = new ArrayList<>(statements);
    int index = 0;
    while (index < all.size()
        && all.get(index) instanceof Simple simple
        && !simple.equals(Simple.COMMIT)) {
      index++;
    }
    all.add(index, query);
    return all;
  }

  public static boolean isQuery(SqlStatement statement) {
    return statement instanceof Select<?> select && select.each() instanceof ResponseToken;
  }

  @Override
  public void take(ResultSet results) throws SQLException {
    hasArrived = Long.toString(token).equals(results.getString(1));
    lastColumn = hasArrived ? results.getString(results.getMetaData().getColumnCount()) : null;
  }

  public boolean hasArrived() {
    return hasArrived;
  }

  /** Returns the subquery's result, or null if it found no row. */
  public @Nullable Long value() {
    return lastColumn == null ? null : Long.valueOf(lastColumn);
  }

  /**
   * Returns the JDBC isolation level that {@linkplain Database#readsIsolationWithToken arrived}.
   */
  public int isolation() {
    return switch (Objects.requireNonNull(lastColumn)) {
      case "READ-UNCOMMITTED" -> Connection.TRANSACTION_READ_UNCOMMITTED;
      case "READ-COMMITTED" -> Connection.TRANSACTION_READ_COMMITTED;
      case "REPEATABLE-READ" -> Connection.TRANSACTION_REPEATABLE_READ;
      default -> Connection.TRANSACTION_SERIALIZABLE;
    };
  }

  @Override
  public void finish() throws SQLException {
    if (!hasArrived) {
      throw SqlErrorKind.outOfStep();
    }
  }
}

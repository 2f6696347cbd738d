package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.sql.SqlStatement;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a response belongs to the statements that were just sent. On a Galera cluster, a
 * connection can fall out of step with its responses, and an earlier response would then
 * acknowledge a commit that has failed. So each round trip ends by selecting a new number. If that
 * number does not arrive, the connection counts as broken: the store closes it, and the commit
 * marker determines the outcome. Thread-safe.
 */
final class GaleraResponses {
  private static final AtomicLong NUMBERS = new AtomicLong();

  /** Does not wait for the cluster: a timeout after the COMMIT would look like a refused commit. */
  private static final String ECHO = "SET STATEMENT wsrep_sync_wait=0 FOR SELECT '%s'";

  private GaleraResponses() {}

  /** Sends statements in one round trip, and reads their results. */
  @FunctionalInterface
  interface RoundTrip {
    void run(List<SqlStatement> statements) throws SQLException;
  }

  static void send(List<? extends SqlStatement> statements, RoundTrip roundTrip)
      throws SQLException {
    String expected = "response " + NUMBERS.incrementAndGet();
    var hasArrived = new AtomicBoolean();
    List<SqlStatement> all = new ArrayList<>(statements);
    all.add(
        Select.of(
            ECHO.formatted(expected), row -> hasArrived.set(expected.equals(row.getString(1)))));
    try {
      roundTrip.run(all);
    } catch (IllegalArgumentException
        | IndexOutOfBoundsException
        | NullPointerException unreadable) {
      throw outOfStep(unreadable);
    }
    if (!hasArrived.get()) {
      throw outOfStep(null);
    }
  }

  private static SQLException outOfStep(@Nullable Exception cause) {
    return new SQLNonTransientConnectionException(
        "the connection's response belongs to another statement", "08S01", cause);
  }
}

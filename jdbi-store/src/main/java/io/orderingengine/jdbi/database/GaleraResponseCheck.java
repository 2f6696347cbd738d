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
 * Checks that a response belongs to the statements that were just sent. Thread-safe.
 *
 * <p>On a Galera cluster, a connection's responses can get out of sync with its requests. A failed
 * commit could then appear to have succeeded. Each round trip therefore ends by selecting a unique
 * token. If the response lacks the token, the store closes the connection, and reads the commit
 * marker to find out whether the commit took effect.
 */
final class GaleraResponseCheck {
  private static final AtomicLong NUMBERS = new AtomicLong();

  /**
   * Selects the token without waiting for cluster synchronization, because a timeout after the
   * COMMIT would look like a failed commit.
   */
  private static final String ECHO = "SET STATEMENT wsrep_sync_wait=0 FOR SELECT '%s'";

  private GaleraResponseCheck() {}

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
      throw outOfSync(unreadable);
    }
    if (!hasArrived.get()) {
      throw outOfSync(null);
    }
  }

  private static SQLException outOfSync(@Nullable Exception cause) {
    return new SQLNonTransientConnectionException(
        "the connection's response belongs to another statement", "08S01", cause);
  }
}

package io.orderingengine.jdbi.database;

import java.sql.SQLException;

/** Interprets one database's error codes. Implementations are thread-safe. */
public interface SqlErrorClassifier {
  /**
   * Classifies an error. Callers must first check for a {@linkplain SqlErrorKind#isGuardFailure
   * failed optimistic check}.
   */
  SqlErrorKind classify(SQLException e);

  /**
   * Returns whether the statements that raised the error committed nothing, even though COMMIT was
   * sent in the same round trip. This holds for constraint violations, out-of-range values,
   * deadlocks and lock timeouts.
   */
  boolean provesNotCommitted(SQLException e);

  /**
   * Returns whether the server sent the error, or the driver refused the call before it sent
   * anything. After any other error, a part of a request or response may be left on the socket.
   */
  default boolean leavesNoPendingResponse(SQLException e) {
    return false;
  }

  /** Returns whether the database user lacks a privilege on a table. */
  boolean isAccessDenied(SQLException e);

  /** Returns the driver's message without the values of rows, which may be personal data. */
  String withoutValues(SQLException e);

  /** Returns the exception message for an error, including the likely cause if known. */
  default String message(SQLException e) {
    return withoutValues(e) + " (SQL state " + e.getSQLState() + ")";
  }
}

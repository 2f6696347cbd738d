package io.orderingengine.jdbi.database;

import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/** Interprets H2's error codes. */
final class H2ErrorClassifier implements SqlErrorClassifier {
  /**
   * The error message when two sessions create the same index concurrently. The error has no
   * specific code.
   */
  private static final String ALREADY_EXISTS = "object already exists";

  static final int LOCK_TIMEOUT = 50_200;

  private static final Map<SqlErrorKind, Set<Integer>> ERROR_KINDS =
      Map.of(
          // Deadlock, concurrent update, exclusive mode.
          SqlErrorKind.SERIALIZATION_FAILURE,
          Set.of(40_001, 90_131, 90_135),
          // Broken or closed connection, closed database.
          SqlErrorKind.UNREACHABLE,
          Set.of(90_007, 90_067, 90_098, 90_121),
          // Duplicate key, number out of range; table, index or constraint created concurrently.
          SqlErrorKind.GUARD_FAILED,
          Set.of(23_505, 22_003, 42_101, 42_111, 90_045),
          // Lock timeout, cancelled statement.
          SqlErrorKind.TIMEOUT,
          Set.of(LOCK_TIMEOUT, 57_014));

  @Override
  public SqlErrorKind classify(SQLException e) {
    return String.valueOf(e.getMessage()).contains(ALREADY_EXISTS)
        ? SqlErrorKind.GUARD_FAILED
        : SqlErrorKind.of(e, e.getErrorCode(), ERROR_KINDS);
  }

  /**
   * Checks the error class: 22 is a data error, 23 a constraint violation, and 40 a transaction
   * conflict.
   */
  @Override
  public boolean provesNotCommitted(SQLException e) {
    int code = e.getErrorCode();
    int family = code / 1_000;
    return code == LOCK_TIMEOUT || family == 22 || family == 23 || family == 40;
  }
}

package io.orderingengine.jdbi.database.h2;

import io.orderingengine.jdbi.database.SqlErrorClassifier;
import io.orderingengine.jdbi.database.SqlErrorKind;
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

  private static final int ACCESS_DENIED = 90_096;

  private static final int TOO_LONG = 22_001;

  static final int LOCK_TIMEOUT = 50_200;

  static final int EXCLUSIVE_MODE = 90_135;

  private static final Map<SqlErrorKind, Set<Integer>> ERROR_KINDS =
      Map.of(
          // A deadlock or a concurrent update occurred, or the database is in exclusive mode.
          SqlErrorKind.SERIALIZATION_FAILURE,
          Set.of(40_001, 90_131, EXCLUSIVE_MODE),
          // The connection is broken or closed, or the database is closed.
          SqlErrorKind.UNREACHABLE,
          Set.of(90_007, 90_067, 90_098, 90_121),
          // A key is a duplicate, a number is out of range, or another session has concurrently
          // created a table, index or constraint.
          SqlErrorKind.GUARD_FAILED,
          Set.of(23_505, 22_003, 42_101, 42_111, 90_045),
          // A lock wait timed out, or the statement was cancelled.
          SqlErrorKind.TIMEOUT,
          Set.of(LOCK_TIMEOUT, 57_014),
          // A file cannot be written, or the database is read-only.
          SqlErrorKind.WRITES_REFUSED,
          Set.of(90_028, 90_031, 90_097));

  @Override
  public boolean isAccessDenied(SQLException e) {
    return e.getErrorCode() == ACCESS_DENIED;
  }

  @Override
  public SqlErrorKind classify(SQLException e) {
    return String.valueOf(e.getMessage()).contains(ALREADY_EXISTS)
        ? SqlErrorKind.GUARD_FAILED
        : SqlErrorKind.of(e, e.getErrorCode(), ERROR_KINDS);
  }

  /**
   * Cuts the message of a data error or a constraint violation at its first value. A violation
   * quotes names in double quotes, and values in single quotes.
   */
  @Override
  public String withoutValues(SQLException e) {
    String message = String.valueOf(e.getMessage());
    return switch (e.getErrorCode() / 1_000) {
      case 22 ->
          message.replaceFirst(e.getErrorCode() == TOO_LONG ? "(?s)'.*" : "(?s)['\"].*", "...");
      case 23 -> message.replaceFirst("(?s)(U&)?'.*", "...");
      default -> message;
    };
  }

  /**
   * Checks the SQLSTATE class. Class 22 is a data error, class 23 is a constraint violation, and
   * class 40 is a transaction conflict.
   */
  @Override
  public boolean provesNotCommitted(SQLException e) {
    int code = e.getErrorCode();
    int family = code / 1_000;
    return code == LOCK_TIMEOUT || family == 22 || family == 23 || family == 40;
  }
}

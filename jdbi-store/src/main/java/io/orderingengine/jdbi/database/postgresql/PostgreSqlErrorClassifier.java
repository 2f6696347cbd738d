package io.orderingengine.jdbi.database.postgresql;

import io.orderingengine.jdbi.database.SqlErrorClassifier;
import io.orderingengine.jdbi.database.SqlErrorKind;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/** Interprets PostgreSQL's SQL states. */
final class PostgreSqlErrorClassifier implements SqlErrorClassifier {
  private static final String DEADLOCK = "40P01";

  /** The classes of SQL states whose details describe the schema, and not rows. */
  private static final String SCHEMA_ERROR = "42";

  private static final String DEPENDENT_OBJECTS = "2B";

  private static final String PERMISSION_DENIED = "42501";

  private static final String LOCK_TIMEOUT = "55P03";

  /**
   * The SQL states that a standby server raises when it rejects a write. This includes a former
   * primary that was demoted.
   */
  private static final Set<String> READ_ONLY = Set.of("0A000", "25006");

  /**
   * The SQL states for a missing or duplicate prepared statement. They occur if a pooler such as
   * PgBouncer runs a transaction on a different session than the one that prepared its statements.
   */
  private static final Set<String> LOST_STATEMENT = Set.of("26000", "42P05");

  private static final Map<SqlErrorKind, Set<String>> ERROR_KINDS =
      Map.of(
          // A deadlock occurred, or the transaction was already aborted.
          SqlErrorKind.SERIALIZATION_FAILURE,
          Set.of(DEADLOCK, "25P02"),
          // The server is read-only, is shutting down or starting, or has terminated the session.
          SqlErrorKind.UNREACHABLE,
          Set.of("0A000", "25006", "25P03", "25P04", "57P01", "57P02", "57P03", "57P05"),
          // A key already exists, or a number is out of range.
          SqlErrorKind.GUARD_FAILED,
          Set.of("23505", "22003"),
          // A lock wait timed out, or the statement was cancelled.
          SqlErrorKind.TIMEOUT,
          Set.of(LOCK_TIMEOUT, "57014"),
          // The server lacks resources, disk space or memory. An I/O error can concern one block.
          SqlErrorKind.WRITES_REFUSED,
          Set.of("53000", "53100", "53200"));

  @Override
  public boolean isAccessDenied(SQLException e) {
    return PERMISSION_DENIED.equals(e.getSQLState());
  }

  @Override
  public SqlErrorKind classify(SQLException e) {
    return SqlErrorKind.of(e, String.valueOf(e.getSQLState()), ERROR_KINDS);
  }

  /**
   * SQL states that start with 22 are data errors. Those that start with 23 are constraint
   * violations.
   */
  @Override
  public boolean provesNotCommitted(SQLException e) {
    String state = String.valueOf(e.getSQLState());
    return state.startsWith("22")
        || state.startsWith("23")
        || READ_ONLY.contains(state)
        || state.equals(DEADLOCK)
        || state.equals(LOCK_TIMEOUT);
  }

  /** Recognizes pgjdbc's own failures, such as running out of memory, by their cause. */
  @Override
  public boolean leavesNoPendingResponse(SQLException e) {
    return e.getSQLState() != null
        && !SqlErrorKind.isConnectionLost(e)
        && (e.getCause() == null || e.getCause() instanceof SQLException);
  }

  /**
   * Drops the lines after the first, which hold the failing row, key or parameter under localized
   * labels. A data error also quotes the value in its first line.
   */
  @Override
  public String withoutValues(SQLException e) {
    String state = String.valueOf(e.getSQLState());
    String message = String.valueOf(e.getMessage());
    if (state.startsWith("22")) {
      return message.replaceFirst("(?s)[: ]*[\"«»\n].*", "");
    }
    return state.startsWith(SCHEMA_ERROR) || state.startsWith(DEPENDENT_OBJECTS)
        ? message
        : message.replaceFirst("(?s)\n.*", "");
  }

  @Override
  public String message(SQLException e) {
    String message = SqlErrorClassifier.super.message(e);
    if (PERMISSION_DENIED.equals(e.getSQLState()) && message.contains("pg_logical_emit_message")) {
      return message
          + ": to wait for synchronous standbys, the database user needs"
          + " EXECUTE on pg_logical_emit_message; see docs/operations/scaling-out.md";
    }
    return LOST_STATEMENT.contains(String.valueOf(e.getSQLState()))
        ? message
            + ": PgBouncer in transaction mode supports prepared statements from version 1.21 on, with"
            + " max_prepared_statements above 0; with older versions, add prepareThreshold=0 to the URL"
        : message;
  }
}

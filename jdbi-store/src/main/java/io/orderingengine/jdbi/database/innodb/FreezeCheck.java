package io.orderingengine.jdbi.database.innodb;

import io.orderingengine.jdbi.database.SqlErrorKind;
import java.sql.SQLException;

/**
 * Makes a write in the application's transaction fail while the server is frozen. The server's
 * access mode is only a default for new sessions, which HikariCP overrides, and a running
 * transaction cannot change its mode. So the check overflows a sum, as the guards do.
 */
final class FreezeCheck {
  private static final int OUT_OF_RANGE = 1690;
  private static final int READ_ONLY_TRANSACTION = 1792;

  /**
   * A variable that is never set. It identifies the sum in the error message, in which MySQL omits
   * the names of system variables.
   */
  private static final String MARKER = "ordering_frozen";

  private FreezeCheck() {}

  /** Returns an assignment for a {@code SET} statement, which fails if the variable is on. */
  static String assignment(String readOnlyVariable) {
    return "@ordering_check = ~0 + (@@GLOBAL.%s AND @%s IS NULL)"
        .formatted(readOnlyVariable, MARKER);
  }

  /** Returns the error of a refused write if the check has caused {@code e}, and otherwise e. */
  static SQLException translate(SQLException e) {
    // Later lines do not count, because a driver can append the whole SQL text.
    String firstLine = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
    return e.getErrorCode() == OUT_OF_RANGE && firstLine.contains(MARKER)
        ? new SQLException(
            "the server is read-only until an operator ends the freeze; see"
                + " docs/operations/databases.md#freezing-a-database",
            SqlErrorKind.NOT_SENT,
            READ_ONLY_TRANSACTION)
        : e;
  }
}

package io.orderingengine.jdbi.database.innodb;

import io.orderingengine.jdbi.database.SqlErrorClassifier;
import io.orderingengine.jdbi.database.SqlErrorKind;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Interprets the error codes of MariaDB or MySQL.
 *
 * @param notCommittedCodes the error codes that prove that nothing was committed
 */
record InnoDbErrorClassifier(
    Map<SqlErrorKind, Set<Integer>> errorKinds, Set<Integer> notCommittedCodes)
    implements SqlErrorClassifier {
  /** A table, the transaction, InnoDB or the schema is read-only, so a statement was refused. */
  private static final Set<Integer> READ_ONLY = Set.of(1015, 1036, 1792, 1874, 3989);

  /**
   * Also, a file cannot be written, or the disk or a table is full. A failure of the storage engine
   * (1030) is left out, because it can concern one unreadable page.
   */
  private static final Set<Integer> NO_WRITES = orReadOnly(3, 1021, 1026, 1114);

  static final SqlErrorClassifier MARIADB =
      new InnoDbErrorClassifier(
          Map.of(
              // A deadlock occurred, a row has changed since it was read, or a table was rebuilt
              // after the snapshot.
              SqlErrorKind.SERIALIZATION_FAILURE,
              Set.of(1213, 1020, 1412),
              // The server is shutting down or is read-only, or the connection was killed.
              SqlErrorKind.UNREACHABLE,
              Set.of(1053, 1290, 1927),
              // A key is a duplicate, or a number is out of range.
              SqlErrorKind.GUARD_FAILED,
              Set.of(1062, 1264, 1690),
              // A lock wait or a statement timed out.
              SqlErrorKind.TIMEOUT,
              Set.of(1205, 1969),
              SqlErrorKind.WRITES_REFUSED,
              NO_WRITES),
          // Nothing was committed after a deadlock, a lock timeout, an out-of-range or overlong
          // value, a constraint violation, or a write to a read-only server or transaction.
          orReadOnly(1213, 1205, 1264, 1690, 1406, 1062, 4025, 1451, 1452, 1290));

  static final SqlErrorClassifier MYSQL =
      new InnoDbErrorClassifier(
          Map.of(
              // A deadlock occurred, the transaction conflicts with another cluster node, or a
              // table was rebuilt after the snapshot.
              SqlErrorKind.SERIALIZATION_FAILURE,
              Set.of(1213, 3101, 1412),
              // The server is shutting down or is read-only, or the connection was killed or was
              // idle for too long.
              SqlErrorKind.UNREACHABLE,
              Set.of(1053, 1290, 1317, 1836, 4031),
              // A key is a duplicate, or a number is out of range.
              SqlErrorKind.GUARD_FAILED,
              Set.of(1062, 1264, 1690),
              // A lock wait or a statement timed out.
              SqlErrorKind.TIMEOUT,
              Set.of(1205, 3024),
              SqlErrorKind.WRITES_REFUSED,
              NO_WRITES),
          // Nothing was committed after a deadlock, a lock timeout, a conflict with another node,
          // an out-of-range or overlong value, a constraint violation, a failed guard, or a write
          // to a read-only server or transaction.
          orReadOnly(1213, 1205, 3101, 1264, 1690, 1406, 1062, 3819, 1451, 1452, 1290, 1836));

  private static final int ACCESS_DENIED = 1142;

  /** The errors that quote a value: a duplicate key, and values that cannot be converted. */
  private static final Set<Integer> QUOTING =
      Set.of(1062, 1586, 1292, 1300, 1366, 1367, 1411, 1525, 3141, 3854);

  /**
   * This error quotes a part of the SQL text, in which the store writes strings as hex literals.
   */
  private static final int SYNTAX_ERROR = 1064;

  private static Set<Integer> orReadOnly(Integer... codes) {
    return Stream.concat(Stream.of(codes), READ_ONLY.stream())
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Also drops what MariaDB's driver adds: the SQL text, and the connection's id, with which a bulk
   * job would not recognize a repeated violation.
   */
  @Override
  public String withoutValues(SQLException e) {
    String message =
        String.valueOf(e.getMessage()).replaceAll("(?s)^\\(conn=\\d+\\) |\nQuery is: .*", "");
    if (e.getErrorCode() == SYNTAX_ERROR) {
      return message.replaceAll("(?<=['\"])[0-9a-f]{2,}", "...");
    }
    return QUOTING.contains(e.getErrorCode())
        ? message.replaceFirst("(?s)'(.*'(?= for (key|column) )|.*)", "'...'")
        : message;
  }

  @Override
  public boolean isAccessDenied(SQLException e) {
    return e.getErrorCode() == ACCESS_DENIED;
  }

  @Override
  public SqlErrorKind classify(SQLException e) {
    return isRefusedByDriver(e)
        ? SqlErrorKind.WRITES_REFUSED
        : SqlErrorKind.of(e, e.getErrorCode(), errorKinds);
  }

  @Override
  public boolean provesNotCommitted(SQLException e) {
    return notCommittedCodes.contains(e.getErrorCode())
        || SqlErrorKind.isNotSent(e)
        || isRefusedByDriver(e);
  }

  /** Connector/J sends no single update on a session that began while the server was frozen. */
  private static boolean isRefusedByDriver(SQLException e) {
    return SqlErrorKind.isReadOnly(e)
        && e.getCause() == null
        && String.valueOf(e.getMessage()).contains("read-only");
  }

  /**
   * Recognizes the server's errors by their code, which a driver's own errors lack. Connector/J
   * drops the code of a cancelled statement. It also refuses oversized packets and writes on a
   * read-only connection itself, but uses the same SQL states for wrapped failures.
   */
  @Override
  public boolean leavesNoPendingResponse(SQLException e) {
    return !SqlErrorKind.isConnectionLost(e)
        && (e.getErrorCode() > 0
            || e instanceof SQLTimeoutException
            || e.getClass().getSimpleName().equals("PacketTooBigException")
            || (SqlErrorKind.isReadOnly(e) && e.getCause() == null));
  }
}

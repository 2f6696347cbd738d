package io.orderingengine.jdbi.database;

import java.sql.SQLException;
import java.util.Map;
import java.util.Set;

/**
 * Interprets the error codes of MariaDB or MySQL.
 *
 * @param notCommittedCodes the error codes that prove that nothing was committed
 */
record InnoDbErrorClassifier(
    Map<SqlErrorKind, Set<Integer>> errorKinds, Set<Integer> notCommittedCodes)
    implements SqlErrorClassifier {
  static final SqlErrorClassifier MARIADB =
      new InnoDbErrorClassifier(
          Map.of(
              // Deadlock, row changed since it was read.
              SqlErrorKind.SERIALIZATION_FAILURE,
              Set.of(1213, 1020),
              // Server shutting down or read-only, connection killed.
              SqlErrorKind.UNREACHABLE,
              Set.of(1053, 1290, 1927),
              // Duplicate key, number out of range.
              SqlErrorKind.GUARD_FAILED,
              Set.of(1062, 1264, 1690),
              // Lock timeout, statement timeout.
              SqlErrorKind.TIMEOUT,
              Set.of(1205, 1969)),
          // Deadlock, lock timeout; value out of range or too long; key, check or foreign key
          // violation; read-only server or transaction.
          Set.of(1213, 1205, 1264, 1690, 1406, 1062, 4025, 1451, 1452, 1290, 1792));

  static final SqlErrorClassifier MYSQL =
      new InnoDbErrorClassifier(
          Map.of(
              // Deadlock, conflict with another node.
              SqlErrorKind.SERIALIZATION_FAILURE,
              Set.of(1213, 3101),
              // Server shutting down or read-only, connection killed or idle for too long.
              SqlErrorKind.UNREACHABLE,
              Set.of(1053, 1290, 1317, 1836, 4031),
              // Duplicate key, number out of range.
              SqlErrorKind.GUARD_FAILED,
              Set.of(1062, 1264, 1690),
              // Lock timeout, statement timeout.
              SqlErrorKind.TIMEOUT,
              Set.of(1205, 3024)),
          // Deadlock, lock timeout, conflict with another node; value out of range or too long;
          // key, check or foreign key violation; failed guard; read-only server or transaction.
          Set.of(
              1213, 1205, 3101, 1264, 1690, 1406, 1062, 3819, 1451, 1452, 1242, 1290, 1792, 1836));

  @Override
  public SqlErrorKind classify(SQLException e) {
    return SqlErrorKind.of(e, e.getErrorCode(), errorKinds);
  }

  @Override
  public boolean provesNotCommitted(SQLException e) {
    return notCommittedCodes.contains(e.getErrorCode());
  }
}

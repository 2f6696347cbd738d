package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.sql.ArrayEncoding;
import io.orderingengine.jdbi.sql.SqlColumn;
import io.orderingengine.jdbi.sql.SqlStatement.Select;
import io.orderingengine.jdbi.sql.SqlType;
import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * Queues the writers of a hot row on an advisory lock. A statement that waits for the row itself is
 * rechecked after each commit ahead of it, which costs more than the update. The row lock and the
 * guards still ensure correctness.
 *
 * <p>Only a transaction that held no row lock before its current step joins the queue. Any other
 * might own the hot row already, and would deadlock with the head of the queue. This also excludes
 * a step that is sent again after a lock timeout, so the queue cannot keep a deadlock alive.
 *
 * <p>The lock's two keys are the table's OID, which differs between schemas and table prefixes, and
 * a negative hash of the row's id, which differs from a host's lock on the OID and the id.
 */
final class PostgreSqlQueue {
  private static final List<SqlColumn<Long>> KEY =
      List.of(
          new SqlColumn<>(
              "lock_key", SqlType.BIGINT, id -> (long) (Long.hashCode(id) | Integer.MIN_VALUE)));

  private PostgreSqlQueue() {}

  /** Returns whether the role may take advisory locks. */
  static boolean isPermitted(Handle handle) {
    return handle
        .createQuery(
            "SELECT has_function_privilege('pg_advisory_xact_lock(integer, integer)', 'EXECUTE')")
        .mapTo(boolean.class)
        .one();
  }

  /**
   * Returns the statement that waits for the row's turn. The lock lasts as long as a row lock
   * would.
   */
  static Select<Long> enter(String table, long id) {
    String sql =
        "SELECT pg_advisory_xact_lock(CAST(CAST('"
            + table
            + "' AS regclass) AS INTEGER), CAST(d.lock_key AS INTEGER)) FROM "
            + ArrayEncoding.table(KEY)
            + " WHERE current_setting('"
            + PostgreSqlSettings.HELD_NO_ROWS
            + "') = 'true'";
    return new Select<>(sql, KEY, List.of(id), row -> {});
  }
}

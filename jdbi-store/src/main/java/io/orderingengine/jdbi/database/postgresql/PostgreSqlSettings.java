package io.orderingengine.jdbi.database.postgresql;

import io.orderingengine.jdbi.database.JoinedStepSettings;
import io.orderingengine.jdbi.database.JoinedStepSettings.DeadlockCheck;
import io.orderingengine.jdbi.database.JoinedStepSettings.LockWaitSlices;
import io.orderingengine.jdbi.database.JoinedStepSettings.ReadVisibility;
import io.orderingengine.jdbi.database.Timeouts;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** The timeouts and planner settings that the store uses in a PostgreSQL transaction. */
final class PostgreSqlSettings {
  private static final List<String> SCANS =
      List.of("enable_seqscan", "enable_hashjoin", "enable_mergejoin");

  /**
   * The settings that force generic plans and index scans. By default, the server would replan most
   * statements on every execution, and spend a third of each checkout on planning. A generic plan
   * is made only once, so it must use indexes even if the table is still small at that time.
   */
  private static final String PLANS =
      SCANS.stream()
          .map(setting -> local(setting, "off") + ", ")
          .collect(Collectors.joining("", "", local("plan_cache_mode", "force_generic_plan")));

  private static final List<String> CHANGED =
      Stream.concat(
              Stream.of("statement_timeout", "lock_timeout", "plan_cache_mode"), SCANS.stream())
          .toList();

  /**
   * The name of a custom PostgreSQL setting. The setting is true if the transaction had neither
   * written nor locked a row when the command's current step began.
   */
  static final String HELD_NO_ROWS = "ordering_engine.held_no_rows";

  /**
   * The statement that copies the application's settings into custom settings on the server. Saving
   * them in the client would take an extra round trip.
   */
  private static final Simple SAVE =
      new Simple(
          copy("", "ordering_engine.")
              + ", set_config('"
              + HELD_NO_ROWS
              + "', CAST(pg_current_xact_id_if_assigned() IS NULL AS TEXT), true)");

  private static final Simple RESTORE = new Simple(copy("ordering_engine.", ""));

  /**
   * Applies the access mode of the server, the database or the role. Setting a default to null
   * returns the value that it had before the application changed it for its session.
   */
  private static final String OBEY_FREEZE =
      "set_config('transaction_read_only', set_config('default_transaction_read_only', NULL, true), true)";

  private static final String BLOCKS_OTHERS =
      "SELECT EXISTS (SELECT 1 FROM pg_locks"
          + " GROUP BY locktype, database, relation, page, tuple, virtualxid,"
          + " CAST(transactionid AS TEXT), classid, objid, objsubid"
          + " HAVING bool_or(NOT granted) AND bool_or(granted AND pid = pg_backend_pid()))";

  private PostgreSqlSettings() {}

  /**
   * Returns a statement that sets the timeouts and planner settings for the rest of the
   * transaction.
   */
  static Simple set(Duration statement, Timeouts timeouts) {
    return new Simple(
        PostgreSqlStandbys.PROBE.sql()
            + ", "
            + local("statement_timeout", String.valueOf(statement.toMillis()))
            + ", "
            + local("lock_timeout", String.valueOf(timeouts.lock().toMillis()))
            + ", "
            + PLANS);
  }

  /**
   * Returns the settings of a transaction that the store commits. They enable warnings, which
   * {@link PostgreSqlStandbys#requireConfirmed} needs, and make the transaction read-only if the
   * database is frozen.
   */
  static Simple setForCommit(Timeouts timeouts) {
    return new Simple(
        String.join(
            ", ",
            set(Duration.ZERO, timeouts).sql(),
            local("client_min_messages", "warning"),
            OBEY_FREEZE));
  }

  static String local(String setting, String value) {
    return "set_config('" + setting + "', '" + value + "', true)";
  }

  private static String copy(String fromPrefix, String toPrefix) {
    return CHANGED.stream()
        .map(
            setting ->
                "set_config('%2$s%3$s', current_setting('%1$s%3$s'), true)"
                    .formatted(fromPrefix, toPrefix, setting))
        .collect(Collectors.joining(", ", "SELECT ", ""));
  }

  static Duration deadlockTimeout(Handle handle) {
    return Duration.ofMillis(
        handle
            .createQuery(
                "SELECT CAST(setting AS BIGINT) FROM pg_settings WHERE name = 'deadlock_timeout'")
            .mapTo(long.class)
            .one());
  }

  /**
   * Returns the settings for running one step of a command in the application's transaction. After
   * a successful step, the application's settings are restored explicitly. After a failure, the
   * rollback to the savepoint restores them.
   */
  static JoinedStepSettings join(Handle handle, Duration deadlockTimeout) {
    return new JoinedStepSettings(
        () -> reads(handle),
        timeouts -> List.of(SAVE, set(timeouts.answer(), timeouts)),
        List.of(RESTORE),
        List.of(),
        slices(deadlockTimeout));
  }

  /**
   * Returns the visibility of the transaction's reads. PostgreSQL treats READ UNCOMMITTED as READ
   * COMMITTED.
   */
  private static ReadVisibility reads(Handle handle) {
    String level =
        handle
            .createQuery("SELECT current_setting('transaction_isolation')")
            .mapTo(String.class)
            .one();
    return level.startsWith("read") ? ReadVisibility.LATEST : ReadVisibility.SNAPSHOT;
  }

  /**
   * Splits a lock wait into short waits that time out before the server checks for deadlocks. Each
   * timeout releases the rows that the current step of the command has locked, which resolves most
   * deadlocks without aborting a transaction. A timeout does not resolve a deadlock on rows that
   * the transaction locked before that step. For that case, one longer wait lets the server detect
   * the deadlock.
   */
  private static LockWaitSlices slices(Duration deadlockTimeout) {
    Duration half = deadlockTimeout.dividedBy(2);
    return new LockWaitSlices(half, new DeadlockCheck(BLOCKS_OTHERS, deadlockTimeout.plus(half)));
  }
}

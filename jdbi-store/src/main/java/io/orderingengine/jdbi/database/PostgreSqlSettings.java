package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.database.JoinSettings.DeadlockCheck;
import io.orderingengine.jdbi.database.JoinSettings.Reads;
import io.orderingengine.jdbi.database.JoinSettings.WaitSlices;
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
   * Forces generic plans that use indexes only. A plan is made once per statement, so it must not
   * depend on the size of a table or an array at that time. By default, the server would plan most
   * of our statements each time, which takes a third of its time for a checkout.
   */
  private static final String PLANS =
      SCANS.stream()
          .map(setting -> local(setting, "off") + ", ")
          .collect(Collectors.joining("", "", local("plan_cache_mode", "force_generic_plan")));

  private static final List<String> CHANGED =
      Stream.concat(
              Stream.of("statement_timeout", "lock_timeout", "plan_cache_mode"), SCANS.stream())
          .toList();

  /** Whether the transaction had neither written nor locked a row when the current step began. */
  static final String HELD_NO_ROWS = "ordering_engine.held_no_rows";

  /**
   * Copies the host's settings to variables in the server, because reading them would take a round
   * trip.
   */
  private static final Simple SAVE =
      new Simple(
          copy("", "ordering_engine.")
              + ", set_config('"
              + HELD_NO_ROWS
              + "', CAST(pg_current_xact_id_if_assigned() IS NULL AS TEXT), true)");

  private static final Simple RESTORE = new Simple(copy("ordering_engine.", ""));

  private static final String BLOCKS_OTHERS =
      "SELECT EXISTS (SELECT 1 FROM pg_locks"
          + " GROUP BY locktype, database, relation, page, tuple, virtualxid,"
          + " CAST(transactionid AS TEXT), classid, objid, objsubid"
          + " HAVING bool_or(NOT granted) AND bool_or(granted AND pid = pg_backend_pid()))";

  private PostgreSqlSettings() {}

  /** Returns the statement that sets everything until the transaction ends. */
  static Simple set(Duration statement, Timeouts timeouts) {
    return new Simple(
        "SELECT "
            + local("statement_timeout", String.valueOf(statement.toMillis()))
            + ", "
            + local("lock_timeout", String.valueOf(timeouts.lock().toMillis()))
            + ", "
            + PLANS);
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
   * Restores the settings, which would otherwise last until the host's transaction ends. A rollback
   * to the savepoint does that by itself.
   */
  static JoinSettings join(Handle handle, Duration deadlockTimeout) {
    return new JoinSettings(
        () -> reads(handle),
        timeouts -> List.of(SAVE, set(timeouts.answer(), timeouts)),
        List.of(RESTORE),
        List.of(),
        slices(deadlockTimeout));
  }

  /** PostgreSQL treats READ UNCOMMITTED as READ COMMITTED. */
  private static Reads reads(Handle handle) {
    String level =
        handle
            .createQuery("SELECT current_setting('transaction_isolation')")
            .mapTo(String.class)
            .one();
    return level.startsWith("read") ? Reads.LATEST : Reads.SNAPSHOT;
  }

  /**
   * Ends each slice before the server looks for deadlocks. So a cycle through rows that only the
   * waiting step has locked dissolves, and no transaction is aborted. A cycle that remains runs
   * through the transaction's earlier locks: then one longer slice lets the server detect it.
   */
  private static WaitSlices slices(Duration deadlockTimeout) {
    Duration half = deadlockTimeout.dividedBy(2);
    return new WaitSlices(half, new DeadlockCheck(BLOCKS_OTHERS, deadlockTimeout.plus(half)));
  }
}

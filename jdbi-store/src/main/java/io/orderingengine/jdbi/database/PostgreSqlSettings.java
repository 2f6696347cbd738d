package io.orderingengine.jdbi.database;

import io.orderingengine.jdbi.database.JoinSettings.DeadlockCheck;
import io.orderingengine.jdbi.database.JoinSettings.Reads;
import io.orderingengine.jdbi.database.JoinSettings.WaitSlices;
import io.orderingengine.jdbi.sql.SqlStatement.Simple;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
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

  private static final String ISOLATION = "transaction_isolation";
  private static final String DEADLOCK_MILLIS = "deadlock_millis";

  /** Reads the isolation level, the deadlock timeout, and the settings that the store changes. */
  private static final String FOUND =
      "SELECT s, current_setting(s) FROM UNNEST(ARRAY['transaction_isolation', 'lock_timeout',"
          + " 'statement_timeout', 'plan_cache_mode', '"
          + String.join("', '", SCANS)
          + "']) AS s UNION ALL SELECT 'deadlock_millis', CAST(CAST(1000 * EXTRACT(EPOCH FROM"
          + " CAST(current_setting(s) AS INTERVAL)) AS BIGINT) AS TEXT)"
          + " FROM UNNEST(ARRAY['deadlock_timeout']) AS s"; // Druid rejects a union without FROM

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

  /**
   * Restores the settings, which would otherwise last until the host's transaction ends. PostgreSQL
   * itself refuses to commit a lost transaction.
   */
  static JoinSettings join(Handle handle) {
    Map<String, String> found =
        handle
            .createQuery(FOUND)
            .map((row, context) -> Map.entry(row.getString(1), row.getString(2)))
            .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
    // PostgreSQL treats READ UNCOMMITTED as READ COMMITTED.
    boolean readsLatest = Objects.requireNonNull(found.remove(ISOLATION)).startsWith("read");
    long deadlockMillis = Long.parseLong(Objects.requireNonNull(found.remove(DEADLOCK_MILLIS)));
    String back =
        found.entrySet().stream()
            .map(setting -> local(setting.getKey(), setting.getValue()))
            .collect(Collectors.joining(", ", "SELECT ", ""));
    return new JoinSettings(
        readsLatest ? Reads.LATEST : Reads.SNAPSHOT,
        timeouts -> List.of(set(timeouts.answer(), timeouts)),
        List.of(new Simple(back)),
        List.of(),
        slices(Duration.ofMillis(deadlockMillis)));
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

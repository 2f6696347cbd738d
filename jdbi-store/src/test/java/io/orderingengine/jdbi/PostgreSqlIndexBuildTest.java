package io.orderingengine.jdbi;

import static io.orderingengine.jdbi.fixture.TestSql.execute;
import static io.orderingengine.jdbi.fixture.TestSql.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.SingleConnectionPool;
import io.orderingengine.jdbi.fixture.StoreWarningCollector;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/** Tests what a concurrent index build leaves behind: session settings and invalid indexes. */
@Tag("everything")
class PostgreSqlIndexBuildTest {
  private static final String INVALID = "SELECT indexrelid FROM pg_index WHERE NOT indisvalid";
  private static final String SESSION_STATE =
      "SELECT name || '=' || setting FROM pg_settings WHERE source = 'session' AND name <> 'application_name'"
          + " UNION ALL SELECT locktype FROM pg_locks WHERE locktype = 'advisory' AND pid = pg_backend_pid()";

  private final String url = PostgreSqlServer.NEWEST.newUrl();
  private final DataSource database = DatabaseKind.at(url);
  private final String prefix = TestDatabase.newPrefix();
  private final Schema schema = Schema.in(database).tablePrefix(prefix);
  private final String index = prefix + "refund_created_at";
  private final Set<List<String>> sessionStates = ConcurrentHashMap.newKeySet();

  @ParameterizedTest
  @ValueSource(strings = {"extended", "simple"})
  void noSettingOutlivesARoundTripEvenIfTheBuildIsCancelled(String queryMode) throws Exception {
    OlderSchemaFixture.create(schema, 7);
    interruptBuild();
    try (var pool = new HikariDataSource();
        Handle sale = beginSale()) {
      String timeouts = "&options=-c%20statement_timeout=50s%20-c%20transaction_timeout=50s";
      pool.setDataSource(DatabaseKind.at(url + timeouts + "&preferQueryMode=" + queryMode));
      pool.setConnectionInitSql("SET lock_timeout = 1");
      pool.setMaximumPoolSize(1);
      var upgrade =
          CompletableFuture.runAsync(
              Schema.in(recordingSessionStates(pool)).tablePrefix(prefix)::migrate,
              task -> new Thread(task).start());
      String cancel =
          "SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE datname = current_database()"
              + " AND wait_event = 'virtualxid' AND now() - query_start > INTERVAL '0.2 s'";
      Waits.await("the build outlasts lock_timeout")
          .until(() -> !query(database, cancel).isEmpty());
      sale.commit();
      assertThat(upgrade).succeedsWithin(Duration.ofMinutes(2));
    }

    assertThat(sessionStates).containsExactly(List.of("lock_timeout=1"));
    assertThat(query(database, INVALID)).isEmpty();
    schema.validate();
  }

  /**
   * Returns a data source that records the session's state whenever PgBouncer in transaction mode
   * could pass the session to another client.
   */
  private DataSource recordingSessionStates(DataSource pool) {
    return JdbcProxy.of(
        DataSource.class,
        pool,
        (method, open) ->
            method.equals("getConnection") ? recording((Connection) open.call()) : open.call());
  }

  private Connection recording(Connection connection) throws Exception {
    BaseConnection session = connection.unwrap(BaseConnection.class);
    return JdbcProxy.executing(
        connection,
        (sql, run) -> {
          try {
            return run.call();
          } finally {
            if (!session.isClosed() && session.getTransactionState() == TransactionState.IDLE) {
              sessionStates.add(query(SingleConnectionPool.of(session), SESSION_STATE));
            }
          }
        });
  }

  @Test
  void validationAndStartupWarnAboutAnInvalidIndexUntilItIsRebuilt() {
    schema.migrate();
    execute(database, "DROP INDEX " + index);
    interruptBuild();
    execute(database, createIndex());
    String remedy = "REINDEX INDEX CONCURRENTLY public." + index;
    try (var warnings = new StoreWarningCollector()) {
      schema.validate();
      assertThat(warnings.containing(remedy)).hasSize(1);
      JdbiStore.of(database).tablePrefix(prefix).build().close();
      assertThat(warnings.containing(remedy)).hasSize(2);

      execute(database, remedy);

      schema.validate();
      assertThat(warnings.containing(index)).hasSize(2);
    }
  }

  /** Leaves an invalid index, from a build that times out while it waits for a sale. */
  private void interruptBuild() {
    try (Handle sale = beginSale()) {
      assertThatThrownBy(() -> execute(database, "SET lock_timeout = 50", createIndex()))
          .hasStackTraceContaining("lock timeout");
      sale.commit();
    }
    assertThat(query(database, INVALID)).hasSize(1);
  }

  private String createIndex() {
    return "CREATE INDEX CONCURRENTLY IF NOT EXISTS %s ON %srefund (created_at)"
        .formatted(index, prefix);
  }

  private Handle beginSale() {
    Handle sale = Jdbi.open(database).begin();
    sale.execute("LOCK " + prefix + "refund IN ROW EXCLUSIVE MODE");
    return sale;
  }
}

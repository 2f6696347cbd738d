package io.orderingengine.jdbi;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static io.orderingengine.jdbi.fixture.TestSql.execute;
import static io.orderingengine.jdbi.fixture.TestSql.query;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SingleConnectionPool;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the upgrade of a large shop takes linear time, logs its progress, and is not subject
 * to the application's timeouts.
 */
@Tag("everything")
class LargeShopUpgradeTest {
  private static final int ORDERS = 2_000;
  private static final Pattern WRITE = Pattern.compile("(?s)\\s*(INSERT|UPDATE|DELETE) .*");
  private static final Pattern REFUNDS = Pattern.compile("(?s)\\s*INSERT INTO \\w+repayment .*");
  private static final Pattern ROWS = Pattern.compile("actual rows=([\\d.]+) loops=(\\d+)");

  @FunctionalInterface
  private interface Observer {
    void before(String sql, DataSource session) throws Exception;
  }

  /**
   * Returns a data source that calls the observer before each matching statement. The observer
   * receives the upgrade's own connection.
   */
  private static DataSource observed(DataSource database, Pattern statements, Observer observer) {
    return JdbcProxy.of(
        DataSource.class,
        database,
        (method, open) -> {
          if (!method.equals("getConnection")) {
            return open.call();
          }
          Connection connection = (Connection) open.call();
          return JdbcProxy.executing(
              connection,
              (sql, run) -> {
                if (statements.matcher(sql).matches()) {
                  observer.before(sql, SingleConnectionPool.of(connection));
                }
                return run.call();
              });
        });
  }

  @ParameterizedTest
  @ValueSource(strings = {"no statistics", "statistics of empty tables", "current statistics"})
  void upgradeOnPostgreSqlReadsLinearNumberOfRows(String statistics) {
    DataSource database = OlderSchemaFixture.empty(POSTGRESQL, 4);
    execute(database, statistics.contains("empty") ? "ANALYZE" : "SELECT 1");
    OlderSchemaFixture.fill(database, ORDERS);
    execute(database, statistics.contains("current") ? "ANALYZE" : "SELECT 1");
    List<String> plans = new ArrayList<>();
    Observer explain =
        (sql, session) -> {
          execute(session, "SAVEPOINT plan");
          plans.add(String.join("\n", query(session, "EXPLAIN (ANALYZE, TIMING OFF) " + sql)));
          execute(session, "ROLLBACK TO plan");
        };
    Schema.in(observed(database, WRITE, explain)).migrate();
    assertThat(plans)
        .anyMatch(plan -> rowsRead(plan) > ORDERS)
        .allSatisfy(plan -> assertThat(rowsRead(plan)).as(plan).isLessThan(15 * ORDERS));
    try (var engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(JdbiStore.of(database).build())
            .build()) {
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  private static double rowsRead(String plan) {
    return ROWS.matcher(plan)
        .results()
        .mapToDouble(node -> Double.parseDouble(node.group(1)) * Long.parseLong(node.group(2)))
        .sum();
  }

  @Test
  void upgradeOnH2DoesNotScanRefundTableWhenForeignKeysAreOff() {
    DataSource database = H2.newDatabase();
    OlderSchemaFixture.create(Schema.in(database).withoutForeignKeys(), 4);
    OlderSchemaFixture.fill(database, 100);
    List<String> plans = new ArrayList<>();
    Observer explain = (sql, session) -> plans.addAll(query(session, "EXPLAIN " + sql));
    Schema.in(observed(database, REFUNDS, explain)).withoutForeignKeys().migrate();
    assertThat(plans).singleElement().asString().doesNotContain("ORDERING_REFUND.tableScan");
    assertThat(
            query(
                database,
                "SELECT LOWER(INDEX_NAME) FROM INFORMATION_SCHEMA.INDEX_COLUMNS WHERE TABLE_NAME ="
                    + " 'ORDERING_REFUND' AND COLUMN_NAME = 'ORDER_ID' AND ORDINAL_POSITION = 1"))
        .as("the script's temporary index is gone")
        .containsExactly("ordering_refund_order_id");
  }

  @OnEachDatabase({H2, POSTGRESQL, MARIADB, MYSQL})
  void applicationTimeoutsAreDisabledOnlyDuringUpgrade(DatabaseKind kind) throws SQLException {
    try (Connection connection = OlderSchemaFixture.empty(kind, 4).getConnection()) {
      DataSource pool = SingleConnectionPool.of(connection);
      connection.setNetworkTimeout(Runnable::run, 50_000);
      String read = limitStatements(kind, pool);
      List<String> limit = query(pool, read);
      int network = connection.getNetworkTimeout();
      List<String> limits = new ArrayList<>();
      List<Integer> networks = new ArrayList<>();
      Observer look =
          (sql, session) -> {
            limits.addAll(query(session, read));
            networks.add(connection.getNetworkTimeout());
          };
      Schema.in(observed(pool, REFUNDS, look)).migrate();
      assertThat(limits).singleElement().asString().matches("0(\\.0+)?");
      assertThat(networks)
          .allMatch(millis -> millis == 0 || millis > Duration.ofHours(1).toMillis());
      assertThat(query(pool, read)).isEqualTo(limit);
      assertThat(connection.getNetworkTimeout()).isEqualTo(network);
    }
  }

  /**
   * Sets a statement or transaction timeout in the session, and returns the query that reads the
   * setting.
   */
  private static String limitStatements(DatabaseKind kind, DataSource session) {
    if (kind == H2) {
      execute(session, "SET QUERY_TIMEOUT 50000");
      return "SELECT SETTING_VALUE FROM INFORMATION_SCHEMA.SETTINGS WHERE SETTING_NAME = 'QUERY_TIMEOUT'";
    }
    String setting =
        kind == POSTGRESQL
            ? "transaction_timeout"
            : kind == MARIADB ? "max_statement_time" : "max_execution_time";
    execute(session, "SET " + setting + " = 50000");
    return (kind == POSTGRESQL ? "SHOW " : "SELECT @@") + setting;
  }

  @OnEachDatabase(
      value = {POSTGRESQL, MARIADB, MYSQL},
      soakOnly = MYSQL)
  void upgradeLogsProgressWhileSecondProcessWaits(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    String prefix = TestDatabase.newPrefix();
    Schema schema = Schema.in(database).tablePrefix(prefix);
    var second = new AtomicReference<CompletableFuture<?>>();
    try (var log = new Log(prefix)) {
      OlderSchemaFixture.create(schema, 4);
      assertThat(log.lines).as("after creating tables").isEmpty();
      Observer startSecond =
          (sql, session) -> {
            assertThat(log.lines).last().asString().endsWith("INSERT INTO " + prefix + "repayment");
            second.set(
                CompletableFuture.runAsync(schema::migrate, task -> new Thread(task).start()));
            Waits.await("the second process waits")
                .until(() -> log.has("Waiting for another process"));
          };
      Schema.in(observed(database, REFUNDS, startSecond)).tablePrefix(prefix).migrate();
      assertThat(second.get()).succeedsWithin(Duration.ofMinutes(2));
      assertThat(log.lines).first().asString().contains("from version 4 to ");
      assertThat(log.lines).anyMatch(line -> line.endsWith("done"));
    }
    schema.validate();
  }

  /** Collects the store's log messages that mention a table prefix. */
  private static final class Log extends Handler implements AutoCloseable {
    final List<String> lines = new CopyOnWriteArrayList<>();
    private final Logger logger = Logger.getLogger("io.orderingengine.jdbi");
    private final String prefix;

    Log(String prefix) {
      this.prefix = prefix;
      logger.addHandler(this);
    }

    boolean has(String text) {
      return lines.stream().anyMatch(line -> line.contains(text));
    }

    @Override
    public void publish(LogRecord record) {
      if (record.getMessage().contains(prefix)) {
        lines.add(record.getMessage());
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
      logger.removeHandler(this);
    }
  }
}

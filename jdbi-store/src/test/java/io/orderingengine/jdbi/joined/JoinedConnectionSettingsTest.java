package io.orderingengine.jdbi.joined;

import static io.orderingengine.jdbi.HostConnection.tracking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.database.h2.H2;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tests that a command in the application's transaction restores all settings of the connection,
 * whether the command succeeds or fails.
 */
class JoinedConnectionSettingsTest {
  private static final Duration SHORT_TIMEOUT = Duration.ofMillis(300);

  /**
   * Returns statements with which an application might change its transaction or session settings.
   */
  private static List<String> applicationSettings(DatabaseKind kind) {
    return switch (kind) {
      case H2 -> List.of("SET LOCK_TIMEOUT 7001");
      case POSTGRESQL ->
          List.of(
              "SET LOCAL lock_timeout = 7001",
              "SET statement_timeout = 7002",
              "SET LOCAL enable_seqscan = off",
              "SET LOCAL plan_cache_mode = force_custom_plan",
              "SET enable_mergejoin = off");
      case MARIADB -> List.of("SET innodb_lock_wait_timeout = 701", "SET max_statement_time = 702");
      case MYSQL, MYSQL_PLAIN_URL ->
          List.of("SET innodb_lock_wait_timeout = 701", "SET max_execution_time = 702");
    };
  }

  private static String settingsQuery(DatabaseKind kind) {
    return switch (kind) {
      case H2 ->
          "SELECT SETTING_NAME, SETTING_VALUE FROM INFORMATION_SCHEMA.SETTINGS WHERE SETTING_NAME"
              + " NOT LIKE 'info.%' UNION ALL SELECT 'lock', CAST(LOCK_TIMEOUT() AS VARCHAR)";
      case POSTGRESQL -> "SELECT name, setting FROM pg_settings";
      case MARIADB ->
          "SELECT VARIABLE_NAME, VARIABLE_VALUE FROM INFORMATION_SCHEMA.SESSION_VARIABLES"
              + " WHERE VARIABLE_NAME NOT IN ('TIMESTAMP', 'IN_TRANSACTION')";
      case MYSQL, MYSQL_PLAIN_URL ->
          "SELECT VARIABLE_NAME, VARIABLE_VALUE FROM performance_schema.session_variables"
              + " WHERE VARIABLE_NAME NOT IN ('timestamp', 'statement_id', 'gtid_executed')";
    };
  }

  private static Map<String, String> settings(DatabaseKind kind, Connection connection)
      throws SQLException {
    Map<String, String> settings = new TreeMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet results = statement.executeQuery(settingsQuery(kind))) {
      while (results.next()) {
        settings.put(results.getString(1), results.getString(2));
      }
    }
    settings.put("autoCommit of the driver", String.valueOf(connection.getAutoCommit()));
    settings.put("isolation", String.valueOf(connection.getTransactionIsolation()));
    settings.put("timeout of the network", String.valueOf(connection.getNetworkTimeout()));
    return settings;
  }

  @OnEachDatabase
  void settingsAreRestoredAfterEachJoinedCall(DatabaseKind kind) throws SQLException {
    try (TestDatabase database = kind.take();
        MugShopFixture shop = new MugShopFixture(database.open(), Duration.ofSeconds(5));
        Connection connection = database.unpooled().getConnection();
        Connection other = database.unpooled().getConnection()) {
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      connection.setAutoCommit(false);
      MugShopFixture joined =
          shop.restartedWith(
              JdbiStore.of(database.dataSource())
                  .joining(tracking(() -> connection))
                  .tablePrefix(database.prefix())
                  .lockTimeout(SHORT_TIMEOUT)
                  .build());
      for (String sql : applicationSettings(kind)) {
        execute(connection, sql);
      }
      Map<String, String> original = settings(kind, connection);
      boolean inSeconds = kind == DatabaseKind.MARIADB || kind.isMySql();
      assertThat(original).containsValue(inSeconds ? "701" : "7001");

      joined.buy().orElseThrow();
      assertThat(settings(kind, connection)).as("after a command").isEqualTo(original);
      assertThat(joined.buyTooMany().isAccepted()).isFalse();
      assertThat(settings(kind, connection)).as("after a rejection").isEqualTo(original);
      assertThat(joined.engine.catalog().findOption(joined.mug)).isPresent();
      assertThat(settings(kind, connection)).as("after a read").isEqualTo(original);

      other.setAutoCommit(false);
      String balances = database.prefix() + "balance";
      connection.rollback();
      for (String sql : applicationSettings(kind)) {
        execute(connection, sql);
      }
      execute(other, "SELECT id FROM " + balances + " FOR UPDATE");
      assertThatThrownBy(joined::buy).isInstanceOf(StoreTimeoutException.class);
      assertThat(settings(kind, connection)).as("after a failure").isEqualTo(original);
      other.rollback();
      connection.rollback();
    }
  }

  private static void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}

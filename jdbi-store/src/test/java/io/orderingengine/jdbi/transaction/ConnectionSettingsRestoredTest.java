package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.jdbi.DatabaseException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.database.TablePrefix;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.PostgreSqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import io.orderingengine.jdbi.fixture.SingleConnectionPool;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreGuardException;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.PageRequest;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;

/**
 * Tests that every operation of the store returns the application's connection with its original
 * settings. The test uses a raw connection, so that no pool can reset the settings. Each case
 * includes a wait for a locked row, which takes seconds.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("everything")
class ConnectionSettingsRestoredTest {
  private static final List<String> POSTGRESQL =
      List.of(
          "lock_timeout",
          "statement_timeout",
          "idle_in_transaction_session_timeout",
          "default_transaction_isolation",
          "default_transaction_read_only",
          "enable_seqscan",
          "enable_hashjoin",
          "enable_mergejoin",
          "plan_cache_mode",
          "search_path",
          "timezone");

  private static final List<String> MARIADB =
      List.of("in_transaction", "max_statement_time", "check_constraint_checks");

  private static final List<String> MARIADB_AND_MYSQL =
      List.of(
          "autocommit",
          "innodb_lock_wait_timeout",
          "sql_mode",
          "time_zone",
          "transaction_isolation",
          "transaction_read_only",
          "foreign_key_checks");

  static Stream<Arguments> initialSettings() {
    if (!Boolean.getBoolean("tests.full")) {
      return Stream.of(
          arguments(true, Connection.TRANSACTION_REPEATABLE_READ),
          arguments(false, Connection.TRANSACTION_SERIALIZABLE));
    }
    return Stream.of(true, false)
        .flatMap(
            autoCommit ->
                Stream.of(
                        Connection.TRANSACTION_READ_COMMITTED,
                        Connection.TRANSACTION_REPEATABLE_READ,
                        Connection.TRANSACTION_SERIALIZABLE)
                    .map(isolation -> arguments(autoCommit, isolation)));
  }

  /** Reads the connection's settings, and whether it has an open transaction. */
  private interface SettingsReader {
    Map<String, Object> read() throws SQLException;
  }

  @ParameterizedTest
  @MethodSource("initialSettings")
  void settingsAreRestoredOnPostgreSql(boolean autoCommit, int isolation) throws SQLException {
    DataSource database = PostgreSqlServer.NEWEST.dataSource();
    String prefix = TestDatabase.newPrefix();
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      for (String setting :
          List.of("lock_timeout = 7001", "statement_timeout = 7002", "enable_hashjoin = off")) {
        statement.execute("SET " + setting);
      }
      statement.execute("SET default_transaction_read_only = on");
      connection.setNetworkTimeout(Runnable::run, 700_001);
      connection.setTransactionIsolation(isolation);
      connection.setAutoCommit(autoCommit);
      assertAllOperationsRestoreSettings(database, connection, prefix, () -> settings(connection));
      try (OrderingStore verificationStore = JdbiStore.of(database).tablePrefix(prefix).build()) {
        assertThat(MugShopFixture.orders(verificationStore)).as("stored orders").hasSize(2);
      }
    }
  }

  private static Map<String, Object> settings(Connection connection) throws SQLException {
    Map<String, Object> settings = new LinkedHashMap<>();
    TransactionState state = connection.unwrap(BaseConnection.class).getTransactionState();
    settings.put("transaction", state);
    settings.put("autoCommit", connection.getAutoCommit());
    settings.put("isolation", connection.getTransactionIsolation());
    settings.put("networkTimeout", connection.getNetworkTimeout());
    settings.put("readOnly", connection.isReadOnly());
    try (Statement statement = connection.createStatement()) {
      for (String name : POSTGRESQL) {
        try (ResultSet results = statement.executeQuery("SHOW " + name)) {
          results.next();
          settings.put(name, results.getString(1));
        }
      }
    }
    if (!connection.getAutoCommit()) {
      connection.rollback();
    }
    return settings;
  }

  @ParameterizedTest
  @MethodSource("initialSettings")
  void settingsAreRestoredOnH2(boolean autoCommit, int isolation) throws SQLException {
    DataSource database = H2Databases.inMemory();
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("SET LOCK_TIMEOUT 7001");
      connection.setTransactionIsolation(isolation);
      connection.setAutoCommit(autoCommit);
      assertAllOperationsRestoreSettings(
          database,
          connection,
          TablePrefix.DEFAULT.value(),
          () -> settingsOnH2(connection, database));
      try (OrderingStore verificationStore = JdbiStore.of(database).build()) {
        assertThat(MugShopFixture.orders(verificationStore)).as("stored orders").hasSize(2);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("initialSettings")
  void settingsAreRestoredOnMariaDb(boolean autoCommit, int isolation) throws SQLException {
    assertRestoredOnInnoDb(
        DatabaseKind.MARIADB, "max_statement_time", MARIADB, autoCommit, isolation);
  }

  @ParameterizedTest
  @MethodSource("initialSettings")
  @RequiresMySql
  void settingsAreRestoredOnMySql(boolean autoCommit, int isolation) throws SQLException {
    String read = "max_execution_time";
    assertRestoredOnInnoDb(DatabaseKind.MYSQL, read, List.of(read), autoCommit, isolation);
  }

  private static void assertRestoredOnInnoDb(
      DatabaseKind kind,
      String timeoutVariable,
      List<String> extraVariables,
      boolean autoCommit,
      int isolation)
      throws SQLException {
    DataSource database = kind.dataSource();
    String prefix = kind.newPrefix();
    String notes = prefix + "notes";
    TestDatabase.createTables(database, prefix);
    TestSql.execute(
        database, "CREATE TABLE " + notes + " (n INT)", "INSERT INTO " + notes + " VALUES (1)");
    List<String> names =
        Stream.concat(MARIADB_AND_MYSQL.stream(), extraVariables.stream()).toList();
    try (Connection connection = database.getConnection();
        Connection other = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "SET innodb_lock_wait_timeout = 71, time_zone = '-07:00',"
              + " sql_mode = 'STRICT_ALL_TABLES,ANSI_QUOTES', transaction_read_only = 1, "
              + timeoutVariable
              + " = 72000");
      connection.setNetworkTimeout(Runnable::run, 700_001);
      connection.setTransactionIsolation(isolation);
      connection.setAutoCommit(autoCommit);
      assertAllOperationsRestoreSettings(
          database, connection, prefix, () -> settings(connection, other, notes, names));
      try (OrderingStore verificationStore = JdbiStore.of(database).tablePrefix(prefix).build()) {
        assertThat(MugShopFixture.orders(verificationStore)).as("stored orders").hasSize(2);
      }
    }
  }

  /**
   * Returns the settings on MariaDB or MySQL. Settings that apply only to the next transaction
   * cannot be queried, so this method runs a transaction and records how it behaves.
   */
  private static Map<String, Object> settings(
      Connection connection, Connection other, String notes, List<String> names)
      throws SQLException {
    Map<String, Object> settings = new LinkedHashMap<>();
    boolean autoCommit = connection.getAutoCommit();
    connection.setAutoCommit(false);
    String before = text(connection, "SELECT n FROM " + notes);
    settings.put(
        "other writes",
        succeeds(other, "SELECT n FROM " + notes + " FOR UPDATE NOWAIT")
            && succeeds(other, "UPDATE " + notes + " SET n = n + 1"));
    settings.put("sees it", !text(connection, "SELECT n FROM " + notes).equals(before));
    settings.put("writes", succeeds(connection, "UPDATE " + notes + " SET n = 0"));
    connection.rollback();
    connection.setAutoCommit(autoCommit);
    settings.put("autoCommit", autoCommit);
    settings.put("isolation", connection.getTransactionIsolation());
    settings.put("networkTimeout", connection.getNetworkTimeout());
    settings.put("readOnly", connection.isReadOnly());
    for (String name : names) {
      settings.put(name, text(connection, "SELECT @@SESSION." + name));
    }
    return settings;
  }

  private static boolean succeeds(Connection connection, String sql) {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  /**
   * Returns the settings on H2, where an open transaction is visible only through its locks and
   * uncommitted changes.
   */
  private static Map<String, Object> settingsOnH2(Connection connection, DataSource database)
      throws SQLException {
    Map<String, Object> settings = new LinkedHashMap<>();
    settings.put("autoCommit", connection.getAutoCommit());
    settings.put("isolation", connection.getTransactionIsolation());
    settings.put("LOCK_TIMEOUT", text(connection, "CALL LOCK_TIMEOUT()"));
    try (Connection other = database.getConnection()) {
      String session = text(connection, "CALL SESSION_ID()");
      settings.put("locks", text(other, "SELECT COUNT(*) FROM INFORMATION_SCHEMA.LOCKS"));
      settings.put(
          "uncommitted",
          text(
              other,
              "SELECT CONTAINS_UNCOMMITTED FROM INFORMATION_SCHEMA.SESSIONS WHERE SESSION_ID = "
                  + session));
    }
    if (!connection.getAutoCommit()) {
      connection.rollback();
    }
    return settings;
  }

  private static String text(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet results = statement.executeQuery(sql)) {
      results.next();
      return results.getString(1);
    }
  }

  private static void assertAllOperationsRestoreSettings(
      DataSource database, Connection connection, String prefix, SettingsReader reader)
      throws SQLException {
    DataSource pool = SingleConnectionPool.of(connection);
    var before = new LinkedHashMap<>(reader.read());
    Runnable assertUnchanged =
        () -> {
          // Borrow the connection before reading its settings, because a commit thread may still be
          // using it to poll locked rows.
          try (Connection borrowed = pool.getConnection()) {
            assertThat(borrowed.isClosed()).isFalse();
            assertThat(reader.read()).isEqualTo(before);
          } catch (SQLException e) {
            throw new IllegalStateException(e);
          }
        };
    Schema schema = Schema.in(pool).tablePrefix(prefix);
    schema.migrate();
    assertUnchanged.run();
    schema.validate();
    assertUnchanged.run();
    schema.migrate();
    assertUnchanged.run();
    var store =
        JdbiStore.of(pool)
            .sameForAllThreads(true)
            .tablePrefix(prefix)
            .lockTimeout(Duration.ofMillis(100))
            .build();
    assertUnchanged.run();
    try (MugShopFixture shop = new MugShopFixture(store, Duration.ofSeconds(4))) {
      assertUnchanged.run();
      runEveryCall(shop, assertUnchanged);
      assertThat(store.<Integer>atOneMoment(moment -> moment.chunk(Table.ORDERS, 0, 9).size()))
          .as("orders at one moment")
          .isEqualTo(2);
      assertUnchanged.run();
      assertThatThrownBy(() -> store.atOneMoment(ConnectionSettingsRestoredTest::fail))
          .isInstanceOf(ArithmeticException.class);
      assertUnchanged.run();
      TimeoutTest.whileRowsAreLocked(
          database,
          prefix + "product_details",
          () -> assertThatThrownBy(shop::buy).isInstanceOf(StoreTimeoutException.class));
      assertUnchanged.run();
      String table = prefix + "stock_adjustment";
      TestSql.execute(database, "ALTER TABLE %s RENAME TO %s_away".formatted(table, table));
      assertThatThrownBy(() -> store.queries().chunk(Table.STOCK_ADJUSTMENTS, 0, 1))
          .isInstanceOf(DatabaseException.class);
      assertUnchanged.run();
      TestSql.execute(database, "ALTER TABLE %s_away RENAME TO %s".formatted(table, table));
    }
    assertUnchanged.run();
  }

  private static Integer fail(StoreQueries moment) {
    moment.chunk(Table.ORDERS, 0, 9);
    throw new ArithmeticException("thrown by the application");
  }

  private static void runEveryCall(MugShopFixture shop, Runnable assertUnchanged) {
    shop.buy("cart-17").orElseThrow();
    assertUnchanged.run();
    shop.buy("cart-17").orElseThrow();
    assertUnchanged.run();
    assertThat(shop.buyTooMany().isAccepted()).as("more mugs than there are").isFalse();
    assertUnchanged.run();
    assertThat(
            shop.engine
                .orders()
                .forUser(shop.user)
                .page(OrderQuery.all(), PageRequest.newestFirst(5))
                .items())
        .isNotEmpty();
    assertUnchanged.run();
    shop.store.reserveIds(7);
    assertUnchanged.run();
    shop.store.read(RowKeys.builder().row(Table.PRODUCT_OPTIONS, shop.mug.value()).build());
    assertUnchanged.run();
    assertThatThrownBy(() -> shop.store.commit(conflictingChanges(shop)))
        .isInstanceOf(StoreGuardException.class);
    assertUnchanged.run();
  }

  /**
   * Returns changes that fail the store's optimistic check, because they are based on a wrong
   * price.
   */
  private static Changes conflictingChanges(MugShopFixture shop) {
    ProductOptionRow mug = shop.store.queries().find(Table.PRODUCT_OPTIONS, shop.mug.value());
    ProductOptionRow seen = mug.withPrice(mug.price() + 1, mug.modifiedAt());
    return Changes.builder().update(Table.PRODUCT_OPTIONS, seen, seen).build();
  }

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void storeWorksOnReadOnlyPoolWithAutoCommitOff(DatabaseKind kind) throws Exception {
    DataSource database = kind.newDatabase();
    var config = new HikariConfig();
    config.setDataSource(database);
    config.setAutoCommit(false);
    config.setReadOnly(true);
    config.setTransactionIsolation("TRANSACTION_SERIALIZABLE");
    config.setMaximumPoolSize(2);
    try (var pool = new HikariDataSource(config)) {
      // On MariaDB and MySQL, create the tables without the read-only pool. On these databases,
      // each CREATE TABLE commits, which makes the connection read-only again.
      Schema.in(kind == DatabaseKind.POSTGRESQL ? pool : database).migrate();
      Schema.in(pool).migrate();
      OrderingStore store = JdbiStore.of(pool).build();
      OrderingStore verificationStore = JdbiStore.of(database).build();
      try (MugShopFixture shop = new MugShopFixture(store)) {
        shop.buy().orElseThrow();
        shop.assertSold(verificationStore, 1);
      }
      Waits.await("all connections are given back")
          .until(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
    }
  }
}

package io.orderingengine.jdbi;

import static io.orderingengine.jdbi.SchemaTestSupport.assertTablesUsable;
import static io.orderingengine.jdbi.fixture.TestSql.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the schema tests on H2. */
@Tag("everything")
class H2SchemaTest extends SchemaSuite {
  @Override
  DataSource emptySchema() {
    return database("");
  }

  private static DataSource database(String settings) {
    String url = "mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
    DataSource dataSource = H2Databases.dataSource(url + settings);
    execute(dataSource, "CREATE SCHEMA a_b", "CREATE SCHEMA axb");
    return H2Databases.dataSource(url + settings + ";SCHEMA=a_b");
  }

  @Override
  DataSource siblingOf(DataSource dataSource) {
    String url = ((JdbcDataSource) dataSource).getURL();
    return H2Databases.dataSource(url.replace("jdbc:h2:", "").replace("SCHEMA=a_b", "SCHEMA=axb"));
  }

  @Override
  void interruptedInstallation() {
    execute(dataSource, firstHalfOfScript(Dialect.H2).toArray(String[]::new));
  }

  @Override
  String typeName(String type) {
    return switch (type) {
      case "bigint" -> "bigint";
      case "varchar" -> "character varying(255)";
      case "code" -> "character varying(20)";
      default -> "timestamp with time zone(6)";
    };
  }

  @Test
  void engineOnDurableStoreLogsItsVersionAndTheLastScriptsVersionOnce() {
    Schema.in(dataSource).migrate();
    OrderingStore inMemory = JdbiStore.of(dataSource).build();
    OrderingStore durable =
        new ForwardingStore(inMemory) {
          @Override
          public boolean isInMemory() {
            return false;
          }
        };

    assertThat(versionLogOfEngineOn(inMemory)).isEmpty();
    assertThat(versionLogOfEngineOn(durable))
        .singleElement()
        .asString()
        .matches("Ordering Engine \\d+\\.\\d+\\.\\d+\\S*, schema version " + StoreTables.VERSION);
  }

  /** Ignores the engines that concurrent tests build on other threads. */
  private static List<String> versionLogOfEngineOn(OrderingStore store) {
    Logger logger = Logger.getLogger("io.orderingengine.version");
    Thread test = Thread.currentThread();
    List<String> lines = new ArrayList<>();
    logger.setFilter(line -> !test.equals(Thread.currentThread()) || lines.add(line.getMessage()));
    try {
      OrderingEngine.builder().store(store).manualMaintenance().build().close();
      return lines;
    } finally {
      logger.setFilter(null);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void migrationWaitsWhileAnotherProcessRefusesNewConnections(boolean isWrapped)
      throws SQLException {
    var requests = new AtomicInteger();
    try (Connection other = dataSource.getConnection();
        Statement mode = other.createStatement()) {
      mode.execute("SET EXCLUSIVE 1");
      JdbcProxy.Interceptor endingAtTheThirdRequest =
          (method, proceed) -> {
            if (method.equals("getConnection") && requests.incrementAndGet() == 3) {
              mode.execute("SET EXCLUSIVE 0");
            }
            try {
              return proceed.call();
            } catch (SQLException refused) {
              // DBCP2 wraps the error of its first connection, and drops the code.
              throw isWrapped
                  ? new SQLException("Cannot create PoolableConnectionFactory", refused)
                  : refused;
            }
          };

      Schema.in(JdbcProxy.of(DataSource.class, dataSource, endingAtTheThirdRequest)).migrate();
    }

    assertThat(requests).hasValueGreaterThan(3);
    Schema.in(dataSource).validate();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DATABASE_TO_UPPER=FALSE",
        "DATABASE_TO_LOWER=TRUE",
        "CASE_INSENSITIVE_IDENTIFIERS=TRUE",
        "DATABASE_TO_UPPER=FALSE;CASE_INSENSITIVE_IDENTIFIERS=TRUE",
        "MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;DEFAULT_NULL_ORDERING=HIGH",
        "MODE=MySQL;DATABASE_TO_LOWER=TRUE;CASE_INSENSITIVE_IDENTIFIERS=TRUE",
        "MODE=MariaDB",
        "MODE=Oracle",
        "MODE=DB2",
        "MODE=HSQLDB",
        "MODE=STRICT",
        "MODE=LEGACY",
        "OLD_INFORMATION_SCHEMA=TRUE",
      })
  @Tag("soak")
  void schemaWorksWithAnyIdentifierCaseOrCompatibilityMode(String settings) {
    DataSource configured = database(";" + settings);
    Schema.in(configured).migrate();
    Schema.in(configured).migrate();
    Schema.in(configured).validate();
    assertTablesUsable(configured, "ordering_");
  }

  @Test
  void databaseThatForbidsLiteralsIsRejected() {
    DataSource strict = H2Databases.dataSource("mem:" + UUID.randomUUID() + ";ALLOW_LITERALS=NONE");
    assertThatThrownBy(Schema.in(strict)::migrate)
        .isInstanceOf(DatabaseException.class)
        .hasMessageContaining("Literals of this kind are not allowed");
  }
}

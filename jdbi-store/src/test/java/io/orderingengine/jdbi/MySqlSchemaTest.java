package io.orderingengine.jdbi;

import static io.orderingengine.jdbi.SchemaTestSupport.store;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MySqlServer;
import io.orderingengine.jdbi.fixture.RequiresMySql;
import java.sql.DatabaseMetaData;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the schema tests on MySQL. */
@RequiresMySql
@Tag("soak")
class MySqlSchemaTest extends InnoDbSchemaSuite {
  MySqlSchemaTest() {
    super(Dialect.MYSQL);
  }

  @Override
  String url(String database) {
    return MySqlServer.url(database);
  }

  /**
   * Returns a script that emulates ADD COLUMN IF NOT EXISTS, which MySQL lacks. The script must be
   * repeatable, because MySQL commits a new column even if the rest of the migration fails.
   */
  @Override
  String addNicknameScript() {
    return """
    SET @add = IF(
      (SELECT COUNT(*) FROM INFORMATION_SCHEMA.COLUMNS WHERE TABLE_SCHEMA = DATABASE()
        AND TABLE_NAME = '${prefix}user' AND COLUMN_NAME = 'nickname') = 0,
      'ALTER TABLE ${prefix}user ADD COLUMN nickname VARCHAR(20)',
      'DO 0');
    PREPARE add_nickname FROM @add;
    EXECUTE add_nickname;
    DEALLOCATE PREPARE add_nickname;
    """;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "allowMultiQueries=false",
        "useServerPrepStmts=true",
        "cachePrepStmts=true&useServerPrepStmts=true",
        "rewriteBatchedStatements=true",
        "useLocalSessionState=true",
        "connectionTimeZone=-09:00&forceConnectionTimeZoneToSession=true",
        "connectionTimeZone=SERVER&preserveInstants=false",
        "tinyInt1isBit=false",
        "transformedBitIsBoolean=true",
        "connectionCollation=utf8mb4_general_ci",
        "databaseTerm=SCHEMA",
        "defaultFetchSize=100&useCursorFetch=true",
        "sessionVariables=time_zone='-07:00'",
        "sessionVariables=sql_mode='STRICT_ALL_TABLES,ANSI,NO_BACKSLASH_ESCAPES'",
      })
  void schemaWorksWithEachUrlSetting(String setting) {
    assertUsable(setting);
  }

  @Test
  void readOnlyPoolWithoutMultiQueriesIsRejected() {
    schema.migrate();
    var config = new HikariConfig();
    config.setDataSource(with("allowMultiQueries=false"));
    config.setReadOnly(true);
    try (var pool = new HikariDataSource(config)) {
      assertThatThrownBy(() -> store(pool, "ordering_"))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining(
              "add allowMultiQueries=true to the URL, or make the connections writable");
    }
  }

  /**
   * Connector/J adds STRICT_TRANS_TABLES by itself unless {@code jdbcCompliantTruncation} is false.
   */
  @Test
  void nonStrictSqlModeIsRejected() {
    assertRefused(
        "jdbcCompliantTruncation=false&sessionVariables=sql_mode=''",
        "add STRICT_TRANS_TABLES to sql_mode");
  }

  @ParameterizedTest
  @CsvSource({"5.7.44-log, true", "8.0.18, true", "8.0.19-0ubuntu1, false", "8.4.6, false"})
  void serverBelowMinimumVersionIsRejected(String version, boolean refused) {
    DataSource older =
        JdbcProxy.connections(
            dataSource,
            (called, proceed) ->
                called.equals("getMetaData")
                    ? withVersion(version, (DatabaseMetaData) proceed.call())
                    : proceed.call());
    if (refused) {
      assertThatThrownBy(Schema.in(older)::migrate)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageStartingWith(
              "MySQL 8.0.19 or newer is required, but the version is " + version)
          .hasMessageContainingAll("ProxySQL", "mysql-server_version");
    } else {
      Schema.in(older).migrate();
      schema.validate();
    }
  }

  private static DatabaseMetaData withVersion(String version, DatabaseMetaData metaData) {
    return JdbcProxy.of(
        DatabaseMetaData.class,
        metaData,
        (called, proceed) -> called.equals("getDatabaseProductVersion") ? version : proceed.call());
  }
}

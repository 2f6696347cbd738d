package io.orderingengine.jdbi;

import io.orderingengine.jdbi.fixture.MariaDbServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the schema tests on MariaDB. */
@Tag("everything")
class MariaDbSchemaTest extends InnoDbSchemaSuite {
  MariaDbSchemaTest() {
    super(Dialect.MARIADB);
  }

  @Override
  String url(String database) {
    return MariaDbServer.NEWEST.url(database);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "useServerPrepStmts=true",
        "allowMultiQueries=true",
        "rewriteBatchedStatements=true",
        "useBulkStmts=true",
        "cachePrepStmts=true&useServerPrepStmts=true",
        "timezone=-09:00",
        "preserveInstants=true&timezone=-09:00",
        "tinyInt1isBit=false",
        "transformedBitIsBoolean=false",
        "connectionCollation=utf8mb4_general_ci",
        "sessionVariables=time_zone='-07:00'",
        "sessionVariables=sql_mode='STRICT_ALL_TABLES,ANSI,NO_BACKSLASH_ESCAPES'",
        "sessionVariables=sql_mode='STRICT_TRANS_TABLES,ORACLE'",
      })
  @Tag("soak")
  void schemaWorksWithEachUrlSetting(String setting) {
    assertUsable(setting);
  }

  @Test
  void nonStrictSqlModeIsRejected() {
    assertRefused("sessionVariables=sql_mode=''", "add STRICT_TRANS_TABLES to sql_mode");
  }

  @Test
  void disabledCheckConstraintsAreRejected() {
    assertRefused("sessionVariables=check_constraint_checks=0", "and check_constraint_checks to 1");
  }
}

package io.orderingengine.jdbi.pool;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.wall.WallConfig;
import com.alibaba.druid.wall.WallFilter;
import io.orderingengine.jdbi.Dialect;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.OlderSchemaFixture;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SchemaTestSupport;
import io.orderingengine.jdbi.fixture.DataFidelityScenario;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SpringTransactionalStore;
import io.orderingengine.jdbi.fixture.StoreWarningCollector;
import io.orderingengine.spi.OrderingStore;
import java.sql.SQLException;
import java.util.List;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;

/**
 * Tests that Druid's {@code wall} filter is rejected at startup, and that the settings recommended
 * in the error message work.
 */
@Tag("everything")
class DruidWallTest {
  private static DruidDataSource pool(String url) throws SQLException {
    var pool = new DruidDataSource();
    pool.setUrl(url);
    pool.setTestWhileIdle(false);
    pool.setFilters("wall");
    return pool;
  }

  private static String newH2() {
    return ((JdbcDataSource) H2Databases.inMemory()).getURL();
  }

  private static WallFilter wall(DruidDataSource pool) {
    return (WallFilter) pool.getProxyFilters().get(0);
  }

  @Test
  void wallFilterIsRejectedAtStartup() throws SQLException {
    String url = newH2();
    Schema.in(DatabaseKind.at(url)).migrate();
    try (DruidDataSource pool = pool(url)) {
      DataSource proxy = new LazyConnectionDataSourceProxy(pool);
      for (Runnable start :
          List.<Runnable>of(
              JdbiStore.of(pool).dialect(Dialect.H2)::build,
              JdbiStore.of(pool)::build,
              JdbiStore.of(proxy)::build,
              Schema.in(pool)::migrate,
              Schema.in(pool)::validate)) {
        assertThatThrownBy(start::run)
            .isInstanceOf(IllegalStateException.class)
            .hasMessageContainingAll("wall filter", "filters", "throwException=false")
            .hasMessageNotContaining("strictSyntaxCheck");
      }
    }
  }

  @Test
  void wallFilterIsAcceptedIfItOnlyLogsViolations() throws SQLException {
    try (DruidDataSource pool = pool(newH2())) {
      assertThatThrownBy(Schema.in(pool)::migrate).hasMessageContaining("throwException=false");
      wall(pool).setThrowException(false);
      Schema.in(pool).migrate();
      SchemaTestSupport.assertTablesUsable(pool, "ordering_");
    }
  }

  @OnEachDatabase(
      value = {H2, POSTGRESQL, MARIADB, MYSQL},
      soakOnly = MARIADB)
  void relaxedWallStartsWithAWarning(DatabaseKind kind) throws SQLException {
    String prefix = kind.newPrefix();
    String url = kind == H2 ? newH2() : kind.url();
    try (DruidDataSource pool = pool(url);
        var warnings = new StoreWarningCollector()) {
      pool.init();
      relax(kind, wall(pool).getConfig());
      Schema schema = Schema.in(pool).tablePrefix(prefix);
      OlderSchemaFixture.create(schema, 4);
      schema.migrate();
      schema.validate();
      List<String> seen;
      try (OrderingStore store = JdbiStore.of(pool).tablePrefix(prefix).build()) {
        seen = DataFidelityScenario.in(store);
      }
      schema.deleteAllRows();
      try (OrderingStore joined = new SpringTransactionalStore(pool, prefix)) {
        assertThat(DataFidelityScenario.in(joined)).hasSameSizeAs(seen);
      }
      assertThat(warnings.containing("wall filter")).isNotEmpty();
      assertThat(wall(pool).getViolationCount()).isZero();
    }
  }

  private static void relax(DatabaseKind kind, WallConfig config) {
    config.setStrictSyntaxCheck(false);
    config.setNoneBaseStatementAllow(kind != MARIADB);
    config.setMultiStatementAllow(kind != MARIADB && kind != H2);
  }
}

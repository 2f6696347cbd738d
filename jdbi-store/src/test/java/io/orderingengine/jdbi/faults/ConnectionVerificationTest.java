package io.orderingengine.jdbi.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import java.util.concurrent.atomic.AtomicInteger;

/** Tests that a reserved connection is not verified again for each query. */
class ConnectionVerificationTest {
  private static final int QUERIES = 200;

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void queriesShareTheVerificationOfReservedConnection(DatabaseKind kind) {
    var tokens = new AtomicInteger();
    JdbcProxy.Interceptor counting =
        (sql, proceed) -> {
          tokens.addAndGet(sql.contains("AS token") ? 1 : 0);
          return proceed.call();
        };
    try (TestDatabase database = kind.take();
        HikariDataSource pool =
            TestDatabase.pool(JdbcProxy.statements(database.unpooled(), counting));
        JdbiStore store = JdbiStore.of(pool).tablePrefix(database.prefix()).build()) {
      tokens.set(0);
      for (int i = 0; i < QUERIES; i++) {
        assertThat(store.queries().order(1)).isNull();
      }
      assertThat(tokens).hasValueBetween(1, QUERIES / 2);
    }
  }
}

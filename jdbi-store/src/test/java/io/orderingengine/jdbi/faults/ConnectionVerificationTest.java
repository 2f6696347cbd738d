package io.orderingengine.jdbi.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;

/** Tests when the store trusts a connection that it has borrowed from the application's pool. */
class ConnectionVerificationTest {
  private static final int QUERIES = 200;

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  @Tag("everything")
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

  /**
   * Connector/J can return an error that the application left unread, and then discard the commit's
   * own response. The connection is in step again afterwards.
   */
  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void leftoverErrorDoesNotRepeatCommit(DatabaseKind kind) {
    var hasLeftover = new AtomicBoolean();
    JdbcProxy.Interceptor leftover =
        (sql, proceed) -> {
          Object response = proceed.call();
          if (sql.contains("commit_marker") && hasLeftover.getAndSet(false)) {
            throw new SQLException("duplicate key", "23505", 1062);
          }
          return response;
        };
    try (TestDatabase database = kind.take();
        JdbiStore store =
            JdbiStore.of(JdbcProxy.statements(database.unpooled(), leftover))
                .sameForAllThreads(true)
                .tablePrefix(database.prefix())
                .build();
        var shop = new MugShopFixture(store)) {
      hasLeftover.set(true);
      shop.assertSells();
      assertThat(hasLeftover).isFalse();
      shop.assertSold(store, 1);
    }
  }
}

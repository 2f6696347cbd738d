package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.OrderingStore;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;

/** Tests the statements that reserve blocks of ids. */
class IdBlockAllocatorTest {
  /**
   * If each id block had its own SQL text, the statements would fill the store's cache on H2, and
   * PostgreSQL would have to plan each one.
   */
  @OnEachDatabase({DatabaseKind.H2, DatabaseKind.POSTGRESQL})
  void everyIdBlockUsesSameSqlText(DatabaseKind kind) {
    Set<String> texts = ConcurrentHashMap.newKeySet();
    try (TestDatabase database = kind.take();
        OrderingStore store = watched(database, texts)) {
      store.reserveIds(1);
      Set<String> first = Set.copyOf(texts);
      store.reserveIds(1);
      assertThat(texts).as("statements").isNotEmpty().isEqualTo(first);
    }
  }

  private static OrderingStore watched(TestDatabase database, Set<String> texts) {
    DataSource watched =
        JdbcProxy.statements(
            database.unpooled(),
            (sql, proceed) -> {
              texts.add(sql);
              return proceed.call();
            });
    return JdbiStore.of(watched).sameForAllThreads(true).tablePrefix(database.prefix()).build();
  }
}

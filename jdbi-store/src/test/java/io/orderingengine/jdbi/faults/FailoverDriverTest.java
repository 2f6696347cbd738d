package io.orderingengine.jdbi.faults;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MariaDbServer;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.spi.OrderingStore;
import java.sql.Connection;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** Tests drivers and proxies that continue on another connection. */
@Tag("everything")
class FailoverDriverTest {
  private static final int POOL_SIZE = 3;

  @OnEachDatabase({MARIADB, MYSQL})
  void firstCopyMayCommitAfterTheSecondHasTimedOut(DatabaseKind kind) {
    var isArmed = new AtomicBoolean();
    try (TestDatabase database = kind.take();
        OrderingStore rows = database.open()) {
      DataSource resending =
          JdbcProxy.statements(
              database.dataSource(),
              (sql, send) -> {
                if (!sql.contains("\nCOMMIT") || !isArmed.getAndSet(false)) {
                  return send.call();
                }
                try (Connection first = database.unpooled().getConnection();
                    Statement slow = first.createStatement()) {
                  slow.execute(sql.replace("\nCOMMIT", "\nDO 0"));
                  try {
                    return send.call();
                  } finally {
                    slow.execute("COMMIT");
                  }
                }
              });
      try (var shop =
          new MugShopFixture(
              JdbiStore.of(resending)
                  .sameForAllThreads(true)
                  .tablePrefix(database.prefix())
                  .build())) {
        isArmed.set(true);
        shop.assertSells();

        assertThat(isArmed).isFalse();
        shop.assertSold(rows, 1);
      }
    }
  }

  @OnEachDatabase(MARIADB)
  void killedConnectionOfAFailoverUrlFailsAtMostOnce(DatabaseKind kind) {
    String url = MariaDbServer.NEWEST.newUrl();
    DataSource direct = DatabaseKind.at(url);
    try (var pool = new HikariDataSource()) {
      pool.setJdbcUrl(url.replace("mariadb://", "mariadb:sequential://"));
      pool.setMaximumPoolSize(POOL_SIZE);
      Schema.in(pool).migrate();
      try (var shop = new MugShopFixture(JdbiStore.of(pool).build())) {
        assertThat(shop.engine.audit().drifts()).isEmpty();
        TestSql.query(
                direct,
                "SELECT id FROM information_schema.processlist WHERE db = DATABASE() AND id <> CONNECTION_ID()")
            .forEach(session -> TestSql.execute(direct, "KILL " + session));

        long failures =
            IntStream.range(0, 20)
                .filter(call -> catchThrowable(shop.engine::audit) != null)
                .count();

        assertThat(failures).isLessThanOrEqualTo(POOL_SIZE);
      }
    }
  }
}

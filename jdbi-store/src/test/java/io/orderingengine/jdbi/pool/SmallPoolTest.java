package io.orderingengine.jdbi.pool;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.contract.Crowd;
import io.orderingengine.jdbi.JdbiStoreBuilder;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TransactionFramework;
import io.orderingengine.spi.OrderingStore;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;

/**
 * A joined command needs no second connection, so more threads than connections cannot exhaust the
 * pool.
 */
@Tag("everything")
class SmallPoolTest {
  private static final int CONNECTIONS = 10;
  private static final int THREADS = 40;
  private static final int ORDERS = 300;

  /** All wait for one mug, and a busy machine takes its time. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  @OnEachDatabase
  void nobodyFails(DatabaseKind kind) throws SQLException {
    try (TestDatabase database = kind.take();
        OrderingStore books = database.open();
        MugShopFixture shop = new MugShopFixture(books, Duration.ofSeconds(10));
        HikariDataSource pool = pool(database)) {
      TransactionFramework.Transactions host = TransactionFramework.PLAIN_JDBC.over(pool);
      var left = new AtomicInteger(ORDERS);
      JdbiStoreBuilder patient = host.joining().lockTimeout(PATIENCE);
      try (MugShopFixture joined =
          shop.startedAnew(patient.tablePrefix(database.prefix()).build())) {
        Crowd.of(
            THREADS,
            i -> {
              while (left.getAndDecrement() > 0) {
                buy(host, joined);
              }
              return i;
            });
      }
      shop.assertSold(books, ORDERS);
    }
  }

  private static void buy(TransactionFramework.Transactions host, MugShopFixture joined) {
    try {
      host.run(connection -> joined.buy().orElseThrow());
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static HikariDataSource pool(TestDatabase database) {
    var config = new HikariConfig();
    config.setDataSource(database.unpooled());
    config.setMaximumPoolSize(CONNECTIONS);
    config.setConnectionTimeout(PATIENCE.toMillis());
    return new HikariDataSource(config);
  }
}

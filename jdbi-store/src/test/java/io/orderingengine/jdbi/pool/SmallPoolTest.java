package io.orderingengine.jdbi.pool;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.contract.support.ConcurrentCallers;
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
 * Tests that a command in the application's transaction needs no second connection. Otherwise,
 * threads could deadlock on the pool when they outnumber its connections.
 */
@Tag("everything")
class SmallPoolTest {
  private static final int CONNECTIONS = 10;
  private static final int THREADS = 40;
  private static final int ORDERS = 300;

  /**
   * A generous timeout, because all threads contend for one product option and the machine might be
   * busy.
   */
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @OnEachDatabase
  void transactionsSucceedWhenThreadsOutnumberConnections(DatabaseKind kind) throws SQLException {
    try (TestDatabase database = kind.take();
        OrderingStore verificationStore = database.open();
        MugShopFixture shop = new MugShopFixture(verificationStore, Duration.ofSeconds(10));
        HikariDataSource pool = pool(database)) {
      TransactionFramework.Transactions transactions = TransactionFramework.PLAIN_JDBC.over(pool);
      var left = new AtomicInteger(ORDERS);
      JdbiStoreBuilder builder = transactions.joining().lockTimeout(TIMEOUT);
      try (MugShopFixture joined =
          shop.restartedWith(builder.tablePrefix(database.prefix()).build())) {
        ConcurrentCallers.run(
            THREADS,
            i -> {
              while (left.getAndDecrement() > 0) {
                buy(transactions, joined);
              }
              return i;
            });
      }
      shop.assertSold(verificationStore, ORDERS);
    }
  }

  private static void buy(TransactionFramework.Transactions transactions, MugShopFixture joined) {
    try {
      transactions.run(connection -> joined.buy().orElseThrow());
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static HikariDataSource pool(TestDatabase database) {
    var config = new HikariConfig();
    config.setDataSource(database.unpooled());
    config.setMaximumPoolSize(CONNECTIONS);
    config.setConnectionTimeout(TIMEOUT.toMillis());
    return new HikariDataSource(config);
  }
}

package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.value.Outcome;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;

/**
 * Tests a database whose id counter has gone back to an earlier value, as can happen after a
 * failover.
 */
@Tag("everything")
class IdCounterResetTest {
  private static final int ORDERS = 60;
  private static final int BLOCKS = 250;

  /**
   * The number of orders placed before the id counter is reset. A command gives up after a hundred
   * conflicts, so it cannot get past this many used ids just by retrying.
   */
  private static final int EARLIER_ORDERS = 500;

  @OnEachDatabase(soakOnly = DatabaseKind.MYSQL)
  void usedIdsAreSkippedAfterCounterReset(DatabaseKind kind) throws SQLException {
    try (TestDatabase database = kind.take();
        OrderingStore store = database.open()) {
      var shop = new MugShopFixture(store, Duration.ofSeconds(10));
      for (int i = 0; i < EARLIER_ORDERS; i++) {
        shop.buy().orElseThrow();
      }
      for (int i = 0; i < BLOCKS; i++) {
        store.reserveIds(1);
      }
      resetCounterToFirstOrder(kind, database);
      try (MugShopFixture another = shop.restartedWith(database.open())) {
        long begin = System.nanoTime();
        assertThat(IntStream.range(0, ORDERS).mapToObj(i -> another.buy()))
            .allMatch(Outcome::isAccepted);
        assertThat(Duration.ofNanos(System.nanoTime() - begin))
            .as("the time of %d orders", ORDERS)
            .isLessThan(Duration.ofSeconds(10));
      }
    }
  }

  private static void resetCounterToFirstOrder(DatabaseKind kind, TestDatabase database) {
    String blocks = database.prefix() + "id_block";
    try (Handle handle = Jdbi.open(database.dataSource())) {
      long order =
          handle
              .createQuery("SELECT MIN(id) FROM " + database.prefix() + "order")
              .mapTo(long.class)
              .one();
      long block = order / OrderingStore.MAX_IDS + 1;
      if (kind == DatabaseKind.H2 || kind == DatabaseKind.POSTGRESQL) {
        handle.execute("ALTER TABLE " + blocks + " ALTER COLUMN id RESTART WITH " + block);
      } else {
        handle.execute("TRUNCATE TABLE " + blocks);
        handle.execute("ALTER TABLE " + blocks + " AUTO_INCREMENT = " + block);
      }
    }
  }
}

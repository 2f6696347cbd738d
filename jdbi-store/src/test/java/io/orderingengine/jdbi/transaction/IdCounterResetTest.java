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

/** After a failover, a database may count the blocks of ids from an older number on. */
@Tag("everything")
class IdCounterResetTest {
  private static final int ORDERS = 60;
  private static final int BLOCKS = 250;

  /** Their ids are more than a command tries, which gives up after a hundred conflicts. */
  private static final int EARLIER = 500;

  @OnEachDatabase
  void areNoticedAndSkipped(DatabaseKind kind) throws SQLException {
    try (TestDatabase database = kind.take();
        OrderingStore store = database.open()) {
      var shop = new MugShopFixture(store, Duration.ofSeconds(10));
      for (int i = 0; i < EARLIER; i++) {
        shop.buy().orElseThrow();
      }
      for (int i = 0; i < BLOCKS; i++) {
        store.reserveIds(1);
      }
      countFromTheFirstOrder(kind, database);
      try (MugShopFixture another = shop.startedAnew(database.open())) {
        long begin = System.nanoTime();
        assertThat(IntStream.range(0, ORDERS).mapToObj(i -> another.buy()))
            .allMatch(Outcome::isAccepted);
        assertThat(Duration.ofNanos(System.nanoTime() - begin))
            .as("the time of %d orders", ORDERS)
            .isLessThan(Duration.ofSeconds(10));
      }
    }
  }

  private static void countFromTheFirstOrder(DatabaseKind kind, TestDatabase database) {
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

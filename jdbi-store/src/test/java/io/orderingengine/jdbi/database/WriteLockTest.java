package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Order;
import io.orderingengine.value.Outcome;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * On an H2 file, one transaction writes and ends at a time, even if two have no row in common and
 * belong to two stores. On other databases they do not wait for each other. {@link H2CrashTest}
 * shows why.
 */
@Tag("everything")
class WriteLockTest {
  private static final int A_MOMENT_MILLIS = 250;
  private static final int PATIENCE_SECONDS = 20;

  private final AtomicBoolean armed = new AtomicBoolean();
  private final CountDownLatch written = new CountDownLatch(1);
  private final CountDownLatch over = new CountDownLatch(1);
  private final CompletableFuture<Boolean> overInTime = new CompletableFuture<>();

  private volatile int mostMillis;

  @TempDir Path folder;

  private static MugShopFixture shop(DataSource database) {
    return new MugShopFixture(JdbiStore.of(database).build(), Duration.ofSeconds(10));
  }

  /**
   * Whether another order is committed while the first is between its writes and its end, where it
   * waits for that.
   */
  private boolean writesSideBySide(DataSource database, int millis) throws Exception {
    mostMillis = millis;
    Schema.in(database).createIfMissing();
    try (MugShopFixture one = shop(JdbcProxy.statements(database, this::execute));
        MugShopFixture other = shop(database)) {
      armed.set(true);
      CompletableFuture<Outcome<Order>> first = CompletableFuture.supplyAsync(one::buy);
      assertThat(comes(written, PATIENCE_SECONDS * 1_000)).as("the first's writes").isTrue();
      other.buy().orElseThrow();
      over.countDown();
      assertThat(first.get(PATIENCE_SECONDS, TimeUnit.SECONDS).isAccepted()).isTrue();
      return overInTime.join();
    }
  }

  private Object execute(String sql, Callable<Object> proceed) throws Exception {
    if (sql.equals("COMMIT") && armed.compareAndSet(true, false)) {
      written.countDown();
      overInTime.complete(comes(over, mostMillis));
    }
    return proceed.call();
  }

  private static boolean comes(CountDownLatch latch, int millis) {
    try {
      return latch.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void oneAfterTheOtherOnAFile() throws Exception {
    DataSource database =
        H2Databases.dataSource("async:" + folder.resolve("shop") + ";WRITE_DELAY=0");
    try (var pool = TestDatabase.pool(database)) {
      assertThat(writesSideBySide(pool, A_MOMENT_MILLIS)).isFalse();
    }
  }

  @Test
  void sideBySideInMemory() throws Exception {
    assertThat(writesSideBySide(H2Databases.inMemory(), PATIENCE_SECONDS * 1_000)).isTrue();
  }
}

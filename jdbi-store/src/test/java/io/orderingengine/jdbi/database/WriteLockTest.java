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
 * Tests the write lock. In an H2 file, only one transaction at a time may write and commit, even if
 * the transactions share no row and belong to different stores. Other databases need no such lock.
 * {@link H2CrashTest} and {@link H2RollbackTest} cover the H2 bugs that the lock prevents.
 */
@Tag("everything")
class WriteLockTest {
  private static final int SHORT_PAUSE_MILLIS = 250;
  private static final int TIMEOUT_SECONDS = 20;

  private final AtomicBoolean armed = new AtomicBoolean();
  private final CountDownLatch written = new CountDownLatch(1);
  private final CountDownLatch secondCommitted = new CountDownLatch(1);
  private final CompletableFuture<Boolean> secondCommittedInTime = new CompletableFuture<>();

  private volatile int pauseMillis;

  @TempDir Path folder;

  private static MugShopFixture shop(DataSource database) {
    return new MugShopFixture(
        JdbiStore.of(database).sameForAllThreads(true).build(), Duration.ofSeconds(10));
  }

  /**
   * Pauses one checkout between its writes and its COMMIT for up to {@code millis}, and returns
   * whether a second checkout commits during that pause.
   */
  private boolean commitsOverlap(DataSource database, int millis) throws Exception {
    pauseMillis = millis;
    Schema.in(database).migrate();
    try (MugShopFixture one = shop(JdbcProxy.statements(database, this::execute));
        MugShopFixture other = shop(database)) {
      armed.set(true);
      CompletableFuture<Outcome<Order>> first = CompletableFuture.supplyAsync(one::buy);
      assertThat(await(written, TIMEOUT_SECONDS * 1_000))
          .as("the first checkout has written")
          .isTrue();
      other.buy().orElseThrow();
      secondCommitted.countDown();
      assertThat(first.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).isAccepted()).isTrue();
      return secondCommittedInTime.join();
    }
  }

  private Object execute(String sql, Callable<Object> proceed) throws Exception {
    if (sql.equals("COMMIT") && armed.compareAndSet(true, false)) {
      written.countDown();
      secondCommittedInTime.complete(await(secondCommitted, pauseMillis));
    }
    return proceed.call();
  }

  private static boolean await(CountDownLatch latch, int millis) {
    try {
      return latch.await(millis, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void commitsAreSerializedInH2File() throws Exception {
    DataSource database =
        H2Databases.dataSource("async:" + folder.resolve("shop") + ";WRITE_DELAY=0");
    try (var pool = TestDatabase.pool(database)) {
      assertThat(commitsOverlap(pool, SHORT_PAUSE_MILLIS)).isFalse();
    }
  }

  @Test
  void commitsCanOverlapIfDatabaseIsInMemory() throws Exception {
    assertThat(commitsOverlap(H2Databases.inMemory(), TIMEOUT_SECONDS * 1_000)).isTrue();
  }
}

package io.orderingengine.jdbi.pool;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.MugShopFixture;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.Waits;
import io.orderingengine.spi.OrderingStore;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that interrupting a caller neither cancels its command nor affects other callers. */
@Tag("everything")
class InterruptTest {
  private static final int CALLERS = 4;
  private static final int ORDERS = 100;

  @TempDir Path folder;

  private static HikariDataSource pool(DataSource database, int connections) {
    var config = new HikariConfig();
    config.setDataSource(database);
    config.setMaximumPoolSize(connections);
    return new HikariDataSource(config);
  }

  private static MugShopFixture shop(DataSource database) {
    Schema.in(database).migrate();
    return new MugShopFixture(JdbiStore.of(database).build(), Duration.ofSeconds(30));
  }

  @Test
  void checkoutsSucceedDespiteRandomInterruptsOnFileBasedH2() throws Exception {
    assertCheckoutsSurviveInterrupts(
        H2Databases.dataSource("async:" + folder.resolve("shop") + ";WRITE_DELAY=0"));
  }

  @OnEachDatabase(
      value = {DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = DatabaseKind.MARIADB)
  void checkoutsSucceedDespiteRandomInterruptsOnInnoDb(DatabaseKind kind) throws Exception {
    assertCheckoutsSurviveInterrupts(kind.newDatabase());
  }

  /**
   * Uses fewer connections than callers, so that some callers are interrupted while they wait for a
   * connection.
   */
  private static void assertCheckoutsSurviveInterrupts(DataSource database) throws Exception {
    try (var pool = pool(database, CALLERS);
        MugShopFixture shop = shop(pool)) {
      runInterruptedCheckouts(shop);
      try (OrderingStore verificationStore = JdbiStore.of(pool).build()) {
        shop.assertSold(verificationStore, 2 * CALLERS * ORDERS);
      }
    }
  }

  /** Runs concurrent checkouts in which half of the callers interrupt the other half. */
  private static void runInterruptedCheckouts(MugShopFixture shop) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(CALLERS);
    try {
      List<Thread> victims = new ArrayList<>();
      List<Future<Boolean>> calls = new ArrayList<>();
      for (int i = 0; i < CALLERS; i++) {
        var random = new Random(i);
        var call = new FutureTask<>(() -> buyWhileInterrupted(shop, random));
        calls.add(call);
        victims.add(new Thread(call, "disturbed"));
      }
      victims.forEach(Thread::start);
      for (int i = 0; i < CALLERS; i++) {
        var random = new Random(CALLERS + i);
        calls.add(threads.submit(() -> buyAndInterrupt(shop, victims, random)));
      }
      for (Future<Boolean> call : calls) {
        assertThat(call.get(2, TimeUnit.MINUTES)).as("interrupt flags preserved").isTrue();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private static boolean buyAndInterrupt(MugShopFixture shop, List<Thread> victims, Random random) {
    for (int i = 0; i < ORDERS; i++) {
      victims.get(random.nextInt(victims.size())).interrupt();
      shop.buy().orElseThrow();
    }
    return true;
  }

  /**
   * Runs checkouts, and returns whether each one preserved the thread's interrupt flag. Only a flag
   * that was set before the checkout is checked, because H2 loses interrupts that arrive during a
   * statement.
   */
  private static boolean buyWhileInterrupted(MugShopFixture shop, Random random) {
    boolean kept = true;
    for (int i = 0; i < ORDERS; i++) {
      boolean before = random.nextBoolean();
      if (before) {
        Thread.currentThread().interrupt();
      }
      shop.buy().orElseThrow();
      kept &= Thread.interrupted() || !before;
    }
    return kept;
  }

  @OnEachDatabase(soakOnly = {DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void callSucceedsIfInterruptedWhileWaitingForConnection(DatabaseKind kind) throws Exception {
    try (var pool = pool(kind.newDatabase(), 1);
        MugShopFixture shop = shop(pool)) {
      assertFlagKept(pool, () -> shop.buy().orElseThrow());
      assertFlagKept(
          pool, () -> assertThat(shop.engine.catalog().findOption(shop.mug)).isPresent());
      shop.assertSold(shop.store, 1);
    }
  }

  private static void assertFlagKept(HikariDataSource pool, Runnable call) throws Exception {
    var calling =
        new FutureTask<>(
            () -> {
              call.run();
              return Thread.currentThread().isInterrupted();
            });
    var caller = new Thread(calling, "caller");
    try (Connection only = pool.getConnection()) {
      assertThat(only.isValid(1)).isTrue();
      caller.start();
      Waits.await("a connection is waited for")
          .until(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 1);
      caller.interrupt();
      Waits.await("the interrupt is consumed")
          .until(() -> calling.isDone() || !caller.isInterrupted());
    }
    assertThat(calling.get(2, TimeUnit.MINUTES)).as("the flag on return").isTrue();
  }
}

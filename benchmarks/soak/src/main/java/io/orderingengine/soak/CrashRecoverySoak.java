package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Alternately kills a database server and a worker process while orders are being placed. One
 * worker runs for each server that accepts writes.
 */
final class CrashRecoverySoak {
  /** The minimum number of orders between two kills. */
  private static final int ORDERS = 20;

  private static final Duration PROGRESS_TIMEOUT = Duration.ofMinutes(2);

  private final Random random = new Random(1);
  private final ScriptedDatabaseServer server;
  private final WorkerStarter starter;
  private final LongSupplier orderCount;
  private final List<WorkerProcess> workers = new ArrayList<>();
  private int started;

  /**
   * Starts a worker process that connects to {@code url} and prefixes its idempotency keys with
   * {@code name}.
   */
  @FunctionalInterface
  interface WorkerStarter {
    WorkerProcess start(String url, String name) throws IOException;
  }

  private CrashRecoverySoak(
      ScriptedDatabaseServer server, WorkerStarter starter, LongSupplier orderCount) {
    this.server = server;
    this.starter = starter;
    this.orderCount = orderCount;
  }

  static SoakResult run(ScriptedDatabaseServer server, int kills) throws Exception {
    try (HikariDataSource pool = SoakFixture.pool(server.url())) {
      SoakFixture shop = SoakFixture.open(pool);
      run(
          server,
          kills,
          (url, name) -> CheckoutWorker.start(shop, url, name),
          shop::acknowledgedCount);
      SoakResult found = shop.compare(JdbiStore.of(pool).build());
      String figures = "%,d kills of the server and %,d of the shop: ".formatted(kills, kills);
      return new SoakResult(found.passed(), figures + found.summary());
    }
  }

  /**
   * Alternately kills the server and a worker, {@code kills} times each.
   *
   * @param orderCount supplies the number of orders so far, which shows whether the workers make
   *     progress
   */
  static void run(
      ScriptedDatabaseServer server, int kills, WorkerStarter starter, LongSupplier orderCount)
      throws Exception {
    var run = new CrashRecoverySoak(server, starter, orderCount);
    try {
      run.run(kills);
    } finally {
      for (WorkerProcess worker : run.workers) {
        worker.kill();
      }
    }
  }

  private void run(int kills) throws Exception {
    for (String url : server.urls()) {
      workers.add(starter.start(url, "s" + ++started));
    }
    for (int i = 0; i < kills; i++) {
      awaitOrders();
      server.kill();
      server.restart();
      awaitOrders();
      int killed = i % workers.size();
      workers.get(killed).kill();
      workers.set(killed, starter.start(server.urls().get(killed), "s" + ++started));
    }
    awaitOrders();
    for (WorkerProcess worker : workers) {
      worker.shutDown();
    }
  }

  /**
   * Waits for new orders, and then for a random delay, so that kills hit every phase of a command.
   */
  private void awaitOrders() {
    long enough = orderCount.getAsLong() + ORDERS;
    Instant end = Instant.now().plus(PROGRESS_TIMEOUT);
    while (orderCount.getAsLong() < enough) {
      if (Instant.now().isAfter(end)) {
        throw new IllegalStateException("nothing was sold for " + PROGRESS_TIMEOUT);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(random.nextInt(100_000)));
  }
}

package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Alternately kills a database server and a worker process while orders are being placed. One
 * worker runs for each server that accepts writes.
 */
final class CrashRecoverySoak {
  /** The minimum number of orders that each worker places between two kills. */
  private static final int ORDERS = 20;

  private static final int KILL_ATTEMPTS = 3;

  private final Random random = new Random(1);
  private final ScriptedDatabaseServer server;
  private final WorkerStarter starter;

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

  private CrashRecoverySoak(ScriptedDatabaseServer server, WorkerStarter starter) {
    this.server = server;
    this.starter = starter;
  }

  static SoakResult run(ScriptedDatabaseServer server, int kills) throws Exception {
    try (HikariDataSource pool = SoakFixture.pool(server.url())) {
      SoakFixture shop = SoakFixture.open(pool);
      run(server, kills, (url, name) -> CheckoutWorker.start(shop, url, name, Duration.ZERO));
      SoakResult found = shop.compare(JdbiStore.of(pool).build());
      String figures = "%,d kills of the server and %,d of the shop: ".formatted(kills, kills);
      return new SoakResult(found.passed(), figures + found.summary());
    }
  }

  /**
   * Alternately kills the server and a worker, {@code kills} times each. A kill of the server
   * counts only if it breaks a connection that a worker is using.
   */
  static void run(ScriptedDatabaseServer server, int kills, WorkerStarter starter)
      throws Exception {
    var run = new CrashRecoverySoak(server, starter);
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
      killServer();
      int killed = i % workers.size();
      workers.get(killed).kill();
      workers.set(killed, starter.start(server.urls().get(killed), "s" + ++started));
    }
    awaitOrders();
    for (WorkerProcess worker : workers) {
      worker.shutDown();
    }
  }

  private void killServer() throws IOException {
    for (int attempt = 0; attempt < KILL_ATTEMPTS; attempt++) {
      long before = brokenConnections();
      server.kill();
      server.restart();
      awaitOrders();
      if (brokenConnections() > before) {
        return;
      }
    }
    throw new IllegalStateException(
        KILL_ATTEMPTS + " kills of the server have broken no connection");
  }

  private long brokenConnections() {
    return workers.stream().mapToLong(WorkerProcess::brokenConnections).sum();
  }

  /**
   * Waits for new orders of each worker, and then for a random delay, so that kills hit every phase
   * of a command.
   */
  private void awaitOrders() {
    workers.forEach(worker -> worker.awaitResults(ORDERS));
    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(random.nextInt(100_000)));
  }
}

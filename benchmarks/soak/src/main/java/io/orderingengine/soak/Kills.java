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
final class Kills {
  /** The minimum number of orders between two kills. */
  private static final int ORDERS = 20;

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Random random = new Random(1);
  private final Server server;
  private final Starter starter;
  private final LongSupplier told;
  private final List<ShopProcess> sellers = new ArrayList<>();
  private int started;

  /**
   * Starts a worker process that connects to {@code url} and prefixes its idempotency keys with
   * {@code name}.
   */
  @FunctionalInterface
  interface Starter {
    ShopProcess start(String url, String name) throws IOException;
  }

  private Kills(Server server, Starter starter, LongSupplier told) {
    this.server = server;
    this.starter = starter;
    this.told = told;
  }

  static Finding run(Server server, int kills) throws Exception {
    try (HikariDataSource pool = Shop.pool(server.url())) {
      Shop shop = Shop.open(pool);
      run(server, kills, (url, name) -> Seller.start(shop, url, name), shop::told);
      Finding found = shop.compare(JdbiStore.of(pool).build());
      String figures = "%,d kills of the server and %,d of the shop: ".formatted(kills, kills);
      return new Finding(found.isRight(), figures + found.figures());
    }
  }

  /**
   * Alternately kills the server and a worker, {@code kills} times each.
   *
   * @param told supplies the number of orders so far, which shows whether the workers make progress
   */
  static void run(Server server, int kills, Starter starter, LongSupplier told) throws Exception {
    var run = new Kills(server, starter, told);
    try {
      run.run(kills);
    } finally {
      for (ShopProcess seller : run.sellers) {
        seller.kill();
      }
    }
  }

  private void run(int kills) throws Exception {
    for (String url : server.urls()) {
      sellers.add(starter.start(url, "s" + ++started));
    }
    for (int i = 0; i < kills; i++) {
      awaitOrders();
      server.kill();
      server.restart();
      awaitOrders();
      int killed = i % sellers.size();
      sellers.get(killed).kill();
      sellers.set(killed, starter.start(server.urls().get(killed), "s" + ++started));
    }
    awaitOrders();
    for (ShopProcess seller : sellers) {
      seller.end();
    }
  }

  /**
   * Waits for new orders, and then for a random delay, so that kills hit every phase of a command.
   */
  private void awaitOrders() {
    long enough = told.getAsLong() + ORDERS;
    Instant end = Instant.now().plus(PATIENCE);
    while (told.getAsLong() < enough) {
      if (Instant.now().isAfter(end)) {
        throw new IllegalStateException("nothing was sold for " + PATIENCE);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
    LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(random.nextInt(100_000)));
  }
}

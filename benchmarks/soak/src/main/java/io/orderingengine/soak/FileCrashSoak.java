package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.jdbi.JdbiStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Repeatedly kills a quiet shop on one H2 file. Only the next worker opens the file after a kill,
 * because a normal close would repair what the crash has left.
 */
final class FileCrashSoak {
  /** Exceeds H2's retention time of 45 seconds, after which H2 reuses the file's space. */
  private static final Duration LONG_LIFE = Duration.ofSeconds(50);

  private static final Duration SHORT_LIFE = Duration.ofSeconds(3);
  private static final int LONG_LIFE_EVERY = 20;

  /** With eight callers, the shop sells five orders per second. */
  private static final Duration PAUSE = Duration.ofMillis(1_600);

  private FileCrashSoak() {}

  /** Runs on a new file below {@code parent}, and leaves the file there for inspection. */
  static SoakResult run(Path parent, int kills) throws IOException, InterruptedException {
    Path folder = Files.createTempDirectory(parent, "h2-").toAbsolutePath();
    String url = "jdbc:h2:async:" + folder.resolve("shop") + ";WRITE_DELAY=0";
    SoakFixture shop;
    try (HikariDataSource pool = SoakFixture.pool(url)) {
      shop = SoakFixture.open(pool);
    }
    for (int i = 0; i < kills; i++) {
      Duration lifetime = i % LONG_LIFE_EVERY == 1 ? LONG_LIFE : SHORT_LIFE;
      sellUntilKilled(CheckoutWorker.start(shop, url, "s" + i, PAUSE), lifetime);
    }
    try (HikariDataSource pool = SoakFixture.pool(url);
        JdbiStore store = JdbiStore.of(pool).build()) {
      SoakResult found = shop.compare(store);
      return new SoakResult(
          found.passed(), "%,d kills of the shop: %s".formatted(kills, found.summary()));
    }
  }

  private static void sellUntilKilled(WorkerProcess worker, Duration lifetime)
      throws InterruptedException {
    try {
      worker.awaitResults(1);
      if (worker.endsWithin(lifetime)) {
        throw new IllegalStateException("a shop has ended without a kill");
      }
    } finally {
      worker.kill();
    }
  }
}

package io.orderingengine.soak;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("everything")
class ResourceUsageMonitorTest {
  private static final int SAMPLES = 8;

  private final HikariDataSource pool = SoakFixture.pool("jdbc:h2:mem:footprint;DB_CLOSE_DELAY=-1");
  private final List<byte[]> kept = new ArrayList<>();
  private final List<Thread> threads = new ArrayList<>();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  @AfterEach
  void close() throws InterruptedException {
    ended.complete(true);
    for (Thread thread : threads) {
      thread.join();
    }
    pool.close();
  }

  private SoakResult monitor(int bytes) throws SQLException {
    return monitor(() -> kept.add(new byte[bytes]));
  }

  private SoakResult monitor(Runnable beforeEachSample) throws SQLException {
    SoakFixture.open(pool);
    var footprint = new ResourceUsageMonitor(pool);
    for (int i = 0; i < SAMPLES; i++) {
      beforeEachSample.run();
      footprint.sample(1_000);
    }
    return footprint.growth();
  }

  @Test
  void passesWhenUsageIsConstant() throws SQLException {
    assertThat(monitor(0).passed()).isTrue();
  }

  @Test
  void detectsHeapLeak() throws SQLException {
    SoakResult found = monitor(10 << 20);
    assertThat(kept).hasSize(SAMPLES);
    assertThat(found.passed()).isFalse();
    assertThat(found.summary()).contains("MB of heap (TOO MUCH)").containsOnlyOnce("TOO MUCH");
  }

  private void start(String name, int count) {
    for (int i = 0; i < count; i++) {
      var thread = new Thread(ended::join, name);
      threads.add(thread);
      thread.start();
    }
  }

  @Test
  void passesWhenThreadPoolGrowsWithinLimit() throws SQLException {
    SoakResult found = monitor(() -> start("ordering-engine-events", 1));
    assertThat(found.summary()).contains("4 → 8 of at most 10 ordering-engine-events,");
    assertThat(found.passed()).isTrue();
  }

  @Test
  void failsWhenThreadPoolExceedsLimit() throws SQLException {
    SoakResult found = monitor(() -> start("ordering-engine-events", 2));
    assertThat(found.summary()).contains("8 → 16 of at most 10 ordering-engine-events (TOO MUCH)");
    assertThat(found.passed()).isFalse();
  }

  @Test
  void failsWhenThreadsLeakOutsideKnownPools() throws SQLException {
    SoakResult found = monitor(() -> start("leak-" + threads.size(), 1));
    assertThat(found.summary()).contains("4 → 8 leak-N").endsWith("(TOO MUCH)");
    assertThat(found.passed()).isFalse();
  }
}

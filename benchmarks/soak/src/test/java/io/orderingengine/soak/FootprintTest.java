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
class FootprintTest {
  private static final int LOOKS = 8;

  private final HikariDataSource pool = Shop.pool("jdbc:h2:mem:footprint;DB_CLOSE_DELAY=-1");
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

  private Finding look(int bytes) throws SQLException {
    return look(() -> kept.add(new byte[bytes]));
  }

  private Finding look(Runnable beforeEachLook) throws SQLException {
    Shop.open(pool);
    var footprint = new Footprint(pool);
    for (int i = 0; i < LOOKS; i++) {
      beforeEachLook.run();
      footprint.look(1_000);
    }
    return footprint.growth();
  }

  @Test
  void constantUsagePasses() throws SQLException {
    assertThat(look(0).isRight()).isTrue();
  }

  @Test
  void detectsHeapLeak() throws SQLException {
    Finding found = look(10 << 20);
    assertThat(kept).hasSize(LOOKS);
    assertThat(found.isRight()).isFalse();
    assertThat(found.figures()).contains("MB of heap (TOO MUCH)").containsOnlyOnce("TOO MUCH");
  }

  private void start(String name, int count) {
    for (int i = 0; i < count; i++) {
      var thread = new Thread(ended::join, name);
      threads.add(thread);
      thread.start();
    }
  }

  @Test
  void threadPoolMayGrowUpToItsBound() throws SQLException {
    Finding found = look(() -> start("ordering-engine-events", 1));
    assertThat(found.figures()).contains("4 → 8 of at most 10 ordering-engine-events,");
    assertThat(found.isRight()).isTrue();
  }

  @Test
  void reportsThreadPoolAboveItsBound() throws SQLException {
    Finding found = look(() -> start("ordering-engine-events", 2));
    assertThat(found.figures()).contains("8 → 16 of at most 10 ordering-engine-events (TOO MUCH)");
    assertThat(found.isRight()).isFalse();
  }

  @Test
  void reportsLeakedThreadsOutsideKnownPools() throws SQLException {
    Finding found = look(() -> start("leak-" + threads.size(), 1));
    assertThat(found.figures()).contains("4 → 8 leak-N").endsWith("(TOO MUCH)");
    assertThat(found.isRight()).isFalse();
  }
}

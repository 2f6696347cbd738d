package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.spring.console.fixture.Waits;
import io.orderingengine.spring.console.internal.page.PageContext;
import io.orderingengine.spring.console.internal.page.PageReadLimiter;
import io.orderingengine.spring.console.internal.text.Html;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests timeouts and concurrency limits of reads while the database does not respond. */
final class BackgroundReadTest {
  private final CountDownLatch database = new CountDownLatch(1);

  private void await() {
    try {
      database.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void concurrentCallersShareOneRead() {
    var reads = new AtomicInteger();
    var read =
        new BackgroundRead<>(
            "test",
            () -> {
              await();
              return reads.incrementAndGet();
            });
    assertThatThrownBy(() -> read.get(Duration.ofMillis(1)))
        .hasMessageContaining("has not responded")
        .hasCauseInstanceOf(TimeoutException.class);
    CompletableFuture<Integer> waiting = read.start();
    database.countDown();
    assertThat(waiting.join()).isEqualTo(1);
    assertThat(read.start().join()).isEqualTo(2);
  }

  @Test
  void readsBeyondConcurrencyLimitAreRejected() throws Exception {
    var context =
        new PageContext(Locale.ENGLISH, Map.of(), Html.NOTHING, new MoneyFormat(null), null);
    var nanos = new AtomicLong();
    var reads = new PageReadLimiter(nanos::get);
    var begun = new CountDownLatch(PageReadLimiter.MAX_CONCURRENT_READS);
    Supplier<Html> stuck =
        () -> {
          begun.countDown();
          await();
          return Html.NOTHING;
        };
    List<CompletableFuture<Html>> pages = new ArrayList<>();
    for (int i = 0; i < PageReadLimiter.MAX_CONCURRENT_READS; i++) {
      pages.add(new BackgroundRead<>("browser", () -> reads.read(stuck, context)).start());
    }
    begun.await();
    assertThat(reads.read(() -> Html.NOTHING, context).markup()).contains("Too many pages");
    nanos.addAndGet(Duration.ofSeconds(47).toNanos());
    assertThat(reads.read(() -> Html.NOTHING, context).markup())
        .contains("The database has not responded for 47 s.");
    database.countDown();
    pages.forEach(CompletableFuture::join);
    Waits.await("a read succeeds")
        .until(() -> reads.read(() -> Html.NOTHING, context).equals(Html.NOTHING));
  }

  @Test
  @Tag("everything")
  void unresponsiveDatabaseIsReportedWithinTwoSeconds() {
    var context =
        new PageContext(Locale.ENGLISH, Map.of(), Html.NOTHING, new MoneyFormat(null), null);
    Supplier<Html> stuck =
        () -> {
          await();
          return Html.NOTHING;
        };
    assertThat(PageReadLimiter.DEFAULT_TIMEOUT).isLessThan(Duration.ofSeconds(2));
    assertThat(new PageReadLimiter(() -> 0).read(stuck, context).markup())
        .contains("The database has not responded for 2 s.");
    database.countDown();
  }
}

package io.orderingengine.spring.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.exception.StoreUnavailableException;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.Waits;
import io.orderingengine.spring.console.internal.operations.NightlyAudit;
import io.orderingengine.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

final class NightlyAuditTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final CountDownLatch database = new CountDownLatch(1);
  private final AtomicInteger audits = new AtomicInteger();
  private volatile boolean isDown;
  private final ConsoleFixture console = new ConsoleFixture(new BlockingAuditStore());

  /** A store that counts audits, and blocks each audit until the test releases a latch. */
  private final class BlockingAuditStore extends ForwardingStore {
    BlockingAuditStore() {
      super(InMemoryStore.create());
    }

    @Override
    public <R> R atOneMoment(Function<StoreQueries, R> reads) {
      audits.incrementAndGet();
      try {
        database.await();
      } catch (InterruptedException e) {
        throw new IllegalStateException(e);
      }
      if (isDown) {
        throw new StoreUnavailableException("the server is gone", new IllegalStateException());
      }
      return super.atOneMoment(reads);
    }
  }

  private void awaitEnd() {
    database.countDown();
    Waits.await("the audit has ended").until(() -> !console.nightly.audits().isRunning());
  }

  @Test
  void auditStartsOncePerNightAndNeverOverlaps() throws Exception {
    Instant next = console.nightly.next();
    assertThat(next)
        .isBetween(Instant.parse("2026-03-02T04:00:00Z"), Instant.parse("2026-03-02T04:59:59Z"));
    assertThat(console.page("audit")).contains("The next audit starts at", next.toString());
    console.clock.set(next.minusMillis(1));
    console.nightly.open();
    Waits.await("the audit has started").until(() -> audits.get() > 0);
    console.clock.set(next);
    console.nightly.audits().start();
    assertThat(console.nightly.next()).isEqualTo(next.plus(DAY));
    assertThat(console.page("audit")).contains("<progress").doesNotContain(">Start audit</button>");
    awaitEnd();
    assertThat(audits).hasValue(1);
    assertThat(console.page("audit")).contains("Last audit: ", "are consistent");
    console.nightly.close();
  }

  @Test
  void lastReportIsKeptWhenNextAuditFails() throws Exception {
    console.nightly.audits().start();
    awaitEnd();
    isDown = true;
    console.nightly.audits().start();
    awaitEnd();
    assertThat(console.page("audit"))
        .contains("The last audit failed.", "the server is gone")
        .contains("Last audit: ", "are consistent");
  }

  @Test
  void eachProcessPicksRandomTimeWithinConfiguredHour() {
    ZoneId seoul = ZoneId.of("Asia/Seoul");
    SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T19:59:59Z"));
    Set<ZonedDateTime> times =
        IntStream.range(0, 50)
            .mapToObj(process -> new NightlyAudit(console.nightly.audits(), clock, seoul, 5).next())
            .map(next -> next.atZone(seoul))
            .collect(Collectors.toSet());
    assertThat(times)
        .hasSizeGreaterThan(10)
        .allMatch(time -> time.getHour() == 5 && time.getDayOfMonth() == 2);
  }

  private static WebApplicationContextRunner application(String hour) {
    return new WebApplicationContextRunner()
        .withConfiguration(AutoConfigurations.of(ConsoleAutoConfiguration.class))
        .withPropertyValues(
            "ordering-engine.console=true", "ordering-engine.console-audit-hour=" + hour)
        .withBean(
            OrderingEngine.class,
            () ->
                OrderingEngine.builder().manualMaintenance().store(InMemoryStore.create()).build());
  }

  @Test
  void auditHourUsesConfiguredTimeZone() {
    ZoneId kathmandu = ZoneId.of("Asia/Kathmandu");
    application("23")
        .withPropertyValues("ordering-engine.console-time-zone=" + kathmandu)
        .run(
            context ->
                assertThat(context.getBean(NightlyAudit.class).next().atZone(kathmandu).getHour())
                    .isEqualTo(23));
  }

  @Test
  void auditHourMustBeValidOrSetToOff() {
    application("23")
        .run(
            context ->
                assertThat(
                        context
                            .getBean(NightlyAudit.class)
                            .next()
                            .atZone(ZoneId.systemDefault())
                            .getHour())
                    .isEqualTo(23));
    for (String off : new String[] {"off", "false"}) {
      application(off)
          .run(context -> assertThat(context.getBean(NightlyAudit.class).next()).isNull());
    }
    application("24")
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .hasStackTraceContaining("must be 0 to 23, or off, but was 24"));
  }
}

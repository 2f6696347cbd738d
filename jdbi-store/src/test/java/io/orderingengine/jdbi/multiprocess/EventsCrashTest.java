package io.orderingengine.jdbi.multiprocess;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.ChildJvm;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.spi.Table;
import io.orderingengine.user.NewUser;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests event delivery when a child JVM is killed after its handler has returned, but before the
 * delivered events are deleted.
 */
@Tag("everything")
class EventsCrashTest {
  private static final int EVENTS = 100;

  @TempDir Path folder;

  private static OrderingEngine engine(DataSource database, Clock clock) {
    return OrderingEngine.builder()
        .manualMaintenance()
        .store(JdbiStore.of(database).build())
        .clock(clock)
        .events(true)
        .build();
  }

  @Test
  void handledEventsAreRedeliveredAfterCrash() throws Exception {
    String url = "async:" + folder.resolve("shop") + ";WRITE_DELAY=0";
    DataSource database = H2Databases.dataSource(url);
    // Without a pool, H2 would open and close the file for each call.
    try (var pool = TestDatabase.pool(database)) {
      Schema.in(pool).migrate();
      try (OrderingEngine engine = engine(pool, Clock.systemUTC())) {
        for (int i = 0; i < EVENTS; i++) {
          engine.users().register(NewUser.named("Ada")).orElseThrow();
        }
      }
    }

    List<Long> handled = deliverUntilKilled(url);

    Queue<Long> redelivered = new ConcurrentLinkedQueue<>();
    Clock afterLeaseExpiry = Clock.offset(Clock.systemUTC(), Duration.ofMinutes(1));
    try (var pool = TestDatabase.pool(database);
        OrderingEngine engine = engine(pool, afterLeaseExpiry)) {
      TestMaintenance.deliverEvents(engine, Delivery.to(event -> redelivered.add(event.id())));
    }
    assertThat(handled).as("events that the killed process handled").hasSize(EVENTS);
    assertThat(redelivered)
        .as("events redelivered after the lease expired")
        .containsExactlyInAnyOrderElementsOf(handled);
    try (var verificationStore = JdbiStore.of(database).build()) {
      assertThat(verificationStore.queries().chunk(Table.EVENTS, 0, 1)).isEmpty();
    }
  }

  private static List<Long> deliverUntilKilled(String url) throws Exception {
    Process relay =
        ChildJvm.of(EventsCrashMain.class, url)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (BufferedReader output = relay.inputReader(StandardCharsets.UTF_8)) {
      return output
          .lines()
          .takeWhile(line -> !line.equals(EventsCrashMain.BEFORE_DELETION))
          .map(Long::valueOf)
          .toList();
    } finally {
      relay.destroyForcibly().waitFor();
    }
  }
}

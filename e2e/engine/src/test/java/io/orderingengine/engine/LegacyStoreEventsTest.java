package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.event.Delivery;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests event delivery with a custom store that was written for the engine's first release. */
class LegacyStoreEventsTest {
  /** A number of events that exceeds one delivery batch. */
  private static final int MANY = 1_100;

  private final OrderingEngine engine =
      OrderingEngine.builder()
          .store(new LegacyStore(InMemoryStore.create()))
          .clock(SettableClock.at(Instant.parse("2026-03-01T10:00:00Z")))
          .events(true)
          .build();

  private final ShopFixtures shop = ShopFixtures.over(engine);
  private final AtomicInteger failures = new AtomicInteger();

  private final Delivery failingDelivery =
      Delivery.to(
          event -> {
            failures.incrementAndGet();
            throw new IllegalStateException("the other system is closed");
          });

  @AfterEach
  void close() {
    engine.close();
  }

  /**
   * A store that looks up failed deliveries by the entity id alone, as stores did in the first
   * release.
   */
  private static final class LegacyStore extends ForwardingStore {
    LegacyStore(OrderingStore store) {
      super(store);
    }

    private static List<EventRow> events(StoreQueries queries, long fromBucket, int limit) {
      return queries.chunk(Table.EVENTS, 0, Integer.MAX_VALUE).stream()
          .filter(event -> event.bucket() >= fromBucket)
          .filter(event -> queries.find(Table.EVENT_DELAYS.key(event.subjectId())) == null)
          .sorted(
              Comparator.comparing(EventRow::bucket)
                  .thenComparing(EventRow::subjectId)
                  .thenComparing(EventRow::version)
                  .thenComparing(EventRow::id))
          .limit(limit)
          .toList();
    }

    private static StoreQueries legacyQueries(StoreQueries queries) {
      return (StoreQueries)
          Proxy.newProxyInstance(
              StoreQueries.class.getClassLoader(),
              new Class<?>[] {StoreQueries.class},
              (proxy, method, arguments) -> {
                if (method.getName().equals("events")) {
                  return events(queries, (long) arguments[0], (int) arguments[1]);
                }
                try {
                  return method.invoke(queries, arguments);
                } catch (InvocationTargetException e) {
                  throw e.getCause();
                }
              });
    }

    @Override
    public StoreQueries queries() {
      return legacyQueries(super.queries());
    }

    @Override
    public <R> R atOneMoment(Function<StoreQueries, R> reads) {
      return super.atOneMoment(queries -> reads.apply(legacyQueries(queries)));
    }
  }

  private int deliver() {
    return engine.events().deliver(Delivery.to(event -> {}));
  }

  private void register(int users) {
    for (int i = 0; i < users; i++) {
      shop.user("Ada", 0);
    }
  }

  @Test
  void failedEventDoesNotBlockOtherEvents() {
    register(1);
    engine.events().deliver(failingDelivery);
    engine.events().deliver(failingDelivery);
    assertThat(failures).as("attempts before the pause is over").hasValue(1);
    register(EventRow.BUCKETS);
    assertThat(deliver()).isEqualTo(EventRow.BUCKETS);
  }

  /**
   * A new event is delivered despite the backlog. That successful delivery triggers a retry of the
   * backlog.
   */
  @Test
  void backlogOfFailedEventsDoesNotBlockNewEvent() {
    register(MANY);
    engine.events().deliver(failingDelivery);
    assertThat(failures).hasValue(MANY);
    register(1);
    assertThat(deliver()).isEqualTo(1 + MANY);
  }
}

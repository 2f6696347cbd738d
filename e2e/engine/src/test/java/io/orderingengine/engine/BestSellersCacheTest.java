package io.orderingengine.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.BestSeller;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the caching of best sellers and the compaction of sales rows. */
class BestSellersCacheTest {
  private static final Instant NOW = Instant.parse("2026-03-01T10:30:00Z");
  private static final Duration WINDOW = Duration.ofDays(3);
  private static final Duration HALF_A_MINUTE = Duration.ofSeconds(30);

  private final SettableClock clock = SettableClock.at(NOW);
  private final InMemoryStore store = InMemoryStore.create();
  private final OrderingEngine engine =
      OrderingEngine.builder()
          .manualMaintenance()
          .store(store)
          .clock(clock)
          .bestSellers(true)
          .build();
  private final long mug =
      engine
          .catalog()
          .add(NewProduct.of("Acme", "Mug").option("red", Money.of(1), 1))
          .orElseThrow()
          .id()
          .value();

  private void sold(int rows, Instant time) {
    long first = store.reserveIds(rows);
    var changes = Changes.builder();
    for (int i = 0; i < rows; i++) {
      Instant hour = time.truncatedTo(ChronoUnit.HOURS);
      changes.insert(Table.SALES, new SalesRow(first + i, mug + ":1", hour));
    }
    store.commit(changes.build());
  }

  private long units() {
    List<BestSeller> top = engine.catalog().bestSellers(WINDOW, 5);
    return top.isEmpty() ? 0 : top.get(0).units();
  }

  private List<SalesRow> rows() {
    return store.queries().chunk(Table.SALES, 0, 10_000);
  }

  @Test
  void rankingIsNotCachedWhenThereAreFewSalesRows() {
    sold(1_000, NOW);
    assertThat(units()).isEqualTo(1_000);
    sold(1, NOW);
    assertThat(units()).isEqualTo(1_001);
  }

  @Test
  void rankingIsCachedWhenThereAreManySalesRows() {
    sold(1_001, NOW);
    assertThat(units()).isEqualTo(1_001);
    sold(1_500, NOW);
    assertThat(units()).isEqualTo(1_001);
    clock.advance(HALF_A_MINUTE);
    assertThat(units()).as("for the first who asks when half of it is over").isEqualTo(2_501);
  }

  @Test
  void salesRowsAreCompactedDuringQuery() {
    sold(5_000, NOW);
    sold(9, NOW.minus(Duration.ofHours(1)));
    sold(3, NOW.minus(Duration.ofDays(64)));
    assertThat(units()).isEqualTo(5_009);
    assertThat(rows()).hasSizeLessThan(10);
    clock.advance(Duration.ofMinutes(1));
    assertThat(units()).isEqualTo(5_009);
    assertThat(rows())
        .extracting(SalesRow::units)
        .containsExactlyInAnyOrder(mug + ":5000", mug + ":9");
  }

  @Test
  void queryThrowsIfBestSellersAreDisabled() {
    try (OrderingEngine plain = OrderingEngine.builder().manualMaintenance().store(store).build()) {
      plain.maintenance().switchBestSellersOff();
      assertThatThrownBy(() -> plain.catalog().bestSellers(WINDOW, 5))
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("bestSellers(true)");
    }
  }
}

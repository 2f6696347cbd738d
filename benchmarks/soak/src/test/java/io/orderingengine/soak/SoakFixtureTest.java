package io.orderingengine.soak;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.spi.OrderingStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the soak fixture detects lost orders, duplicate orders, and orders that were stored
 * although the checkout failed.
 */
@Tag("everything")
class SoakFixtureTest {
  private final HikariDataSource pool = SoakFixture.pool("jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1");
  private final SoakFixture shop = SoakFixture.open(pool);
  private final OrderingStore store = JdbiStore.of(pool).build();

  @AfterEach
  void close() {
    pool.close();
  }

  private long buy(String key) {
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      Checkout cart = Checkout.by(shop.customer()).item(shop.mug(), 1);
      return engine.orders().checkout(cart, key).orElseThrow().id().value();
    }
  }

  @Test
  void passesWhenResultsMatchStoredOrders() {
    shop.acknowledge("one", buy("one"));
    shop.deny("two");
    assertThat(shop.compare(store))
        .isEqualTo(
            new SoakResult(
                true,
                "1 orders acknowledged, 0 lost, 0 doubled, 0 of 1 denied were written, the books add up"));
  }

  @Test
  void failsWhenAcknowledgedOrderIsNotStored() {
    shop.acknowledge("one", buy("one"));
    shop.acknowledge("two", 99);
    assertFound("1 lost, 0 doubled");
  }

  @Test
  void detectsDuplicateOrder() {
    shop.acknowledge("one", buy("one"));
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      engine.orders().checkout(Checkout.by(shop.customer()).item(shop.mug(), 1)).orElseThrow();
    }
    assertFound("0 lost, 1 doubled");
  }

  @Test
  void detectsOrderStoredByFailedCheckout() {
    buy("one");
    shop.deny("one");
    assertFound("1 of 1 denied were written");
  }

  private void assertFound(String figures) {
    SoakResult found = shop.compare(store);
    assertThat(found.passed()).isFalse();
    assertThat(found.summary()).contains(figures);
  }
}

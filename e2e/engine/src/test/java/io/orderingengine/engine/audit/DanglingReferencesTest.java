package io.orderingengine.engine.audit;

import static io.orderingengine.order.PaymentStatus.PENDING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Tests orders that refer to deleted rows, which is possible in tables without foreign keys. */
class DanglingReferencesTest {
  private static final long MISSING_OPTION_ID = 1_000_000;
  private static final int BROKEN = 150;

  private final InMemoryStore store = InMemoryStore.create();
  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));

  @Test
  void ordersWithDeletedOptionDoNotBlockExpiryOfOtherOrders() {
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).clock(clock).build()) {
      var shop = ShopFixtures.over(engine);
      var ada = shop.user("Ada", 100).id();
      var mug = shop.product("Mug", 10, 5).id();
      OrderId broken = OrderId.of(insertBrokenOrder(ada.value()));
      for (int i = 1; i < BROKEN; i++) {
        insertBrokenOrder(ada.value());
      }
      clock.advance(Duration.ofMinutes(1));
      var valid = engine.orders().place(Checkout.by(ada).item(mug, 1)).orElseThrow();
      clock.advance(Duration.ofHours(1));
      assertThat(engine.maintenance().runOnce(MaintenanceTask.EXPIRY).expiredOrders())
          .as("expired orders")
          .isEqualTo(1);
      assertThat(engine.orders().find(valid.id()).orElseThrow().status())
          .isEqualTo(OrderStatus.CANCELLED);
      assertThat(engine.orders().find(broken).orElseThrow().status()).isEqualTo(OrderStatus.PLACED);
      assertThatThrownBy(() -> engine.orders().cancel(broken))
          .hasMessageContainingAll("product_details", "" + MISSING_OPTION_ID);
    }
  }

  /**
   * Inserts an unpaid order for a product option that does not exist, and returns the order's id.
   */
  private long insertBrokenOrder(long user) {
    Instant now = clock.instant();
    long id = store.reserveIds(3);
    Instant end = now.plusSeconds(1);
    var order =
        new OrderRow(
            id,
            user,
            null,
            now,
            OrderStatus.PLACED,
            10,
            0,
            10,
            null,
            end,
            1,
            now,
            now,
            null,
            null,
            null,
            null,
            null,
            false,
            null,
            null,
            null,
            null,
            null,
            null,
            false,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null);
    store.commit(
        Changes.builder()
            .insert(Table.ORDERS, order)
            .insert(Table.PAYMENTS, new PaymentRow(id + 1, id, PENDING, 10, null, null, now, now))
            .insert(
                Table.ORDER_ITEMS,
                new OrderItemRow(
                    id + 2,
                    id,
                    MISSING_OPTION_ID,
                    10,
                    1,
                    0,
                    0,
                    0,
                    now,
                    now,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null,
                    null))
            .build());
    return id;
  }
}

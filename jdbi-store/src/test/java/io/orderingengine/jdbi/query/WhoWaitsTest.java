package io.orderingengine.jdbi.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.OrderFilter;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.WaitingUnits;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.UserId;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;

/** Compares the two forms of the rule of who waits: {@code StockLack}, and the SQL window. */
@Tag("everything")
class WhoWaitsTest {
  private static final OrderFilter UNSHIPPED =
      OrderFilter.of(OrderStatus.PAID, OrderFilter.Condition.NOT_SHIPPED);

  @OnEachDatabase
  void windowKeepsExactlyTheOrdersWithoutWaitingUnits(DatabaseKind kind) {
    try (TestDatabase database = kind.take()) {
      OrderingStore store = database.open();
      try (var engine = OrderingEngine.builder().manualMaintenance().store(store).build()) {
        var random = new Random(1);
        List<ProductOptionId> options = sell(engine, random);
        int mixed = 0;
        for (int round = 0; round < 20; round++) {
          for (ProductOptionId option : options) {
            engine
                .catalog()
                .setStockLevel(option, random.nextInt(30), random.nextInt(9), null)
                .orElseThrow();
          }
          mixed += compare(store.queries()) ? 1 : 0;
        }
        assertThat(mixed).as("rounds with waiting and with ready orders").isGreaterThan(10);
      }
    }
  }

  /** Places paid and unpaid orders, and partly ships or cancels some. */
  private static List<ProductOptionId> sell(OrderingEngine engine, Random random) {
    var shop = ShopFixtures.over(engine);
    UserId ada = shop.user("Ada", 1_000).id();
    List<ProductOptionId> options =
        List.of(shop.product("LP", 1, 99).id(), shop.product("CD", 1, 99).id());
    for (int i = 0; i < 20; i++) {
      ProductOptionId first = options.get(i % 2);
      Checkout cart = Checkout.by(ada).item(first, 1 + random.nextInt(3));
      cart = i % 3 == 0 ? cart.item(options.get(1 - i % 2), 1) : cart;
      OrderId id =
          (i % 5 == 4 ? engine.orders().place(cart) : engine.orders().checkout(cart))
              .orElseThrow()
              .id();
      if (i % 5 == 1) {
        engine.orders().ship(id, NewShipment.of(first, 1), "parcel-" + i).orElseThrow();
      } else if (i % 10 == 2) {
        engine.orders().cancel(id).orElseThrow();
      }
    }
    return options;
  }

  /** Returns whether some orders wait, and others do not. */
  private static boolean compare(StoreQueries queries) {
    List<Long> all = ids(queries.orders(UNSHIPPED, new Keyset(false, null, 100)));
    RowIds waiting =
        RowIds.of(queries.waitingUnits(RowIds.of(all, Long::longValue)), WaitingUnits::orderId);
    List<Long> ready = all.stream().filter(id -> waiting.indexOf(id) < 0).toList();

    // Only a full page is filtered by the window.
    assertThat(ids(queries.ordersExceptWaiting(UNSHIPPED, new Keyset(false, null, all.size()))))
        .isEqualTo(ready);
    return !ready.isEmpty() && !waiting.isEmpty();
  }

  private static List<Long> ids(List<OrderRows> orders) {
    return orders.stream().map(rows -> rows.order().id()).toList();
  }
}

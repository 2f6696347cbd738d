package io.orderingengine.jdbi.multiprocess;

import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.ChildJvm;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.ShopFixtures;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Starts the same bulk jobs again and again, in processes that die after each commit. */
@Tag("everything")
class BulkCrashTest {
  private static final int ORDERS = 5;

  @OnEachDatabase(
      value = {POSTGRESQL, MYSQL},
      soakOnly = MYSQL)
  void sameInputFinishesTheJobs(DatabaseKind kind) throws Exception {
    String prefix = kind.newPrefix();
    try (var pool = TestDatabase.pool(kind.dataSource())) {
      Schema.in(pool).tablePrefix(prefix).migrate();
      var store = JdbiStore.of(pool).tablePrefix(prefix).build();
      try (var engine = OrderingEngine.builder().manualMaintenance().store(store).build()) {
        var shop = ShopFixtures.over(engine);
        Checkout cart =
            Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 50, 10).id(), 2);
        String countedAt =
            Instant.now().plusSeconds(240).toString(); // after the products are added
        List<String> arguments = new ArrayList<>(List.of(kind.url(), prefix, countedAt));
        for (int i = 0; i < ORDERS; i++) {
          arguments.add(engine.orders().place(cart).orElseThrow().id().toString());
        }

        List<Integer> exits = new ArrayList<>();
        do {
          ProcessBuilder child = ChildJvm.of(BulkCrashMain.class, arguments.toArray(String[]::new));
          exits.add(child.redirectError(ProcessBuilder.Redirect.INHERIT).start().waitFor());
        } while (exits.get(exits.size() - 1) == BulkCrashMain.HALTED && exits.size() < 20);

        assertThat(exits).as("two commits for each of the four jobs").hasSize(9).endsWith(0);
        assertThat(store.queries().chunk(Table.PRODUCT_OPTIONS, 0, 10_000))
            .filteredOn(option -> option.externalId() != null)
            .hasSize(BulkCrashMain.ITEMS)
            .allMatch(option -> option.stock() == 7);
        assertThat(store.queries().chunk(Table.OUTSIDE_PAYMENTS, 0, 10_000))
            .map(OutsidePaymentRow::received)
            .hasSize(2 * ORDERS)
            .containsOnly(50L);
        assertThat(store.queries().chunk(Table.ORDERS, 0, 10_000))
            .map(OrderRow::status)
            .containsOnly(OrderStatus.PAID);
        assertThat(store.queries().chunk(Table.SHIPMENT_ITEMS, 0, 10_000)).hasSize(2 * ORDERS);
        assertThat(engine.audit().drifts()).isEmpty();
      }
    }
  }
}

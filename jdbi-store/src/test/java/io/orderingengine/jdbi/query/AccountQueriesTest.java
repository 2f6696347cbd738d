package io.orderingengine.jdbi.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.StatementRecorder;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/** Tests the cost of the queries behind accounts and totals, with written-off invoices. */
@Tag("everything")
class AccountQueriesTest {
  private static final Instant START = Instant.parse("2026-03-01T10:00:00Z");

  private final SettableClock clock = SettableClock.at(START);

  /** Counts statements, because each round trip has at least one. */
  @OnEachDatabase(
      value = {DatabaseKind.H2, DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = DatabaseKind.MARIADB)
  void costDoesNotGrowWithTheNumberOfInvoices(DatabaseKind kind) throws SQLException {
    DataSource database = kind.newDatabase();
    TestDatabase.createTables(database);
    try (var recorder = new StatementRecorder(database.getConnection())) {
      JdbiStore store = JdbiStore.of(recorder.dataSource()).sameForAllThreads(true).build();
      try (OrderingEngine engine =
          OrderingEngine.builder().manualMaintenance().store(store).clock(clock).build()) {
        NewProduct mugs = NewProduct.named("Mug", Money.of(1_000), 99);
        ProductOptionId mug = engine.catalog().add(mugs).orElseThrow().onlyOption().id();
        List<OrderId> page = Stream.generate(() -> writtenOff(engine, mug)).limit(11).toList();

        assertThat(statements(engine, page, recorder))
            .isPositive()
            .isLessThanOrEqualTo(statements(engine, page.subList(0, 2), recorder));
        receive(engine, page.get(0), 500);
        assertOnlyChangedInvoicesAreRead(store.queries(), page);
      }
    }
  }

  private static void assertOnlyChangedInvoicesAreRead(StoreQueries queries, List<OrderId> page) {
    assertThat(queries.writtenOffOrders(START.plusSeconds(3), START.plusSeconds(4)).toArray())
        .containsExactly(page.get(3).value());
    assertThat(queries.refundedOrders(START.plusSeconds(11), START.plusSeconds(12)).toArray())
        .containsExactly(page.get(0).value());
  }

  private static int statements(
      OrderingEngine engine, List<OrderId> ids, StatementRecorder recorder) {
    int before = recorder.count();
    assertThat(engine.orders().accounts(ids).values())
        .hasSameSizeAs(ids)
        .allMatch(account -> account.revenue().equals(Money.of(700)));
    return recorder.count() - before;
  }

  /** Writes off a new user's invoice that has received 700, and advances the clock by a second. */
  private OrderId writtenOff(OrderingEngine engine, ProductOptionId mug) {
    NewUser user = NewUser.named("Ada").openingBalance(Money.of(400));
    Checkout cart = Checkout.by(engine.users().register(user).orElseThrow().id()).item(mug, 1);
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    engine.orders().payFromBalance(order, Money.of(400)).orElseThrow();
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order).orElseThrow();
    receive(engine, order, 300);
    engine.payments().writeOff(order).orElseThrow();
    clock.advance(Duration.ofSeconds(1));
    return order;
  }

  private static void receive(OrderingEngine engine, OrderId order, long total) {
    engine
        .payments()
        .record(order, PaymentEvent.received("pi_" + order, Money.of(total)))
        .orElseThrow();
  }
}

package io.orderingengine.upgrade;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static io.orderingengine.payment.PaymentEvent.received;
import static io.orderingengine.payment.PaymentEvent.refunded;
import static io.orderingengine.payment.PaymentEvent.reversed;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.contract.support.RenamedCalls;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the audit reads payment ledgers in batches, and accepts ledgers that version 6 wrote.
 */
class LedgerAuditTest {
  private static final List<String> LEDGER_TABLES =
      List.of("ordering_repayment", "ordering_outside_payment");

  private final DataSource database = DatabaseKind.H2.newDatabase();

  @Test
  @Tag("everything")
  void queryCountDoesNotGrowWithNumberOfCardOrders() {
    var statements = new AtomicInteger();
    DataSource counted =
        JdbcProxy.statements(
            database,
            (sql, proceed) -> {
              statements.addAndGet(LEDGER_TABLES.stream().anyMatch(sql::contains) ? 1 : 0);
              return proceed.call();
            });
    var provider = new FakeCardProvider();
    try (var pool = TestDatabase.pool(counted);
        var shop = new PaymentsApiShopDriver(pool, SettableClock.at(SampleShopData.OPENED))) {
      List<Integer> counts = new ArrayList<>();
      for (int orders : List.of(2, 30)) {
        for (int i = 0; i < orders; i++) {
          long order = shop.place();
          shop.report(provider.charge(order, CardShopDriver.PRICE));
          shop.refund(order, 300);
          shop.report(provider.chargeBack(order, 900));
        }
        statements.set(0);
        assertThat(shop.drifts()).isEmpty();
        counts.add(statements.get());
      }
      assertThat(counts.get(1)).isPositive().isEqualTo(counts.get(0));
    }
  }

  @Test
  @Tag("everything")
  void auditAcceptsLedgersWrittenByVersion6() {
    List<String> orders = Release.VERSION_6.run(OutdatedLedgers.class, database);
    assertThat(TestSql.query(database, "SELECT MIN(outside_amount) FROM ordering_order"))
        .containsExactly("-400");
    assertThat(TestSql.query(database, "SELECT reference FROM ordering_repayment"))
        .contains("Invoice");
    Schema.in(database).migrate();
    try (OrderingEngine engine =
        SampleShopData.engine(database, SettableClock.at(SampleShopData.OPENED))) {
      assertThat(engine.audit().drifts()).isEmpty();
      for (String id : orders) {
        OrderId order = OrderId.of(Long.parseLong(id));
        engine.orders().acceptUnpaid(order).orElseThrow();
        RenamedCalls.refundGoodwill(engine.orders(), order, Money.of(50), newKey()).orElseThrow();
        assertThat(engine.audit().drifts()).as("after a refund of order %s", id).isEmpty();
      }
    }
  }

  /**
   * Creates orders and returns their ids. The orders cover the cases in which schema version 6
   * stores a payment ledger differently from the current version.
   */
  public static final class OutdatedLedgers implements Function<DataSource, List<String>> {
    @Override
    public List<String> apply(DataSource database) {
      Schema.in(database).migrate();
      Clock clock = Clock.fixed(Instant.parse("2026-03-01T09:00:00Z"), ZoneOffset.UTC);
      try (OrderingEngine engine =
          AnyRelease.builder().store(JdbiStore.of(database).build()).clock(clock).build()) {
        NewUser ada = NewUser.named("Ada").openingBalance(Money.of(1_000));
        NewProduct mug = NewProduct.of("Acme", "Mug").option("red", Money.of(1_000), 9);
        Checkout cart =
            Checkout.by(engine.users().register(ada).orElseThrow().id())
                .item(engine.catalog().add(mug).orElseThrow().options().get(0).id(), 1);
        List<OrderId> orders =
            Stream.generate(() -> engine.orders().place(cart).orElseThrow().id()).limit(4).toList();
        write(engine, orders);
        return orders.stream().map(id -> Long.toString(id.value())).toList();
      }
    }

    private static void write(OrderingEngine engine, List<OrderId> orders) {
      record(engine, orders.get(0), reversed("early", "dp_1", Money.of(400)));
      record(engine, orders.get(1), received("twice", Money.of(1_200)));
      record(engine, orders.get(1), refunded("second", "re_1", Money.of(100)));
      record(engine, orders.get(2), received("settled", Money.of(1_000)));
      record(engine, orders.get(2), refunded("settled", "re_2", Money.of(300)));
      engine.orders().pay(orders.get(2)).orElseThrow();
      record(engine, orders.get(3), received("Invoice #" + orders.get(3).value(), Money.of(700)));
      record(engine, orders.get(3), received("rest", Money.of(300)));
      RenamedCalls.refundGoodwill(engine.orders(), orders.get(3), Money.of(300), newKey())
          .orElseThrow();
    }

    private static void record(OrderingEngine engine, OrderId order, PaymentEvent event) {
      engine.payments().record(order, event).orElseThrow();
    }
  }
}

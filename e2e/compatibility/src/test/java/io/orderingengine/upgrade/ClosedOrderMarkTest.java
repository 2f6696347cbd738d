package io.orderingengine.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.books.ApiVersion;
import io.orderingengine.contract.books.BooksVerifier;
import io.orderingengine.contract.books.ClockMode;
import io.orderingengine.contract.books.RandomShopActivity;
import io.orderingengine.contract.books.ShopFacade;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.time.Clock;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the mark of a closed order never hides open work. */
class ClosedOrderMarkTest {
  private static final String MARKS = "SELECT id FROM ordering_order WHERE open_payments = 0";

  @Test
  @Tag("everything")
  void changeByVersion7ReopensAWrittenOffOrder() throws Exception {
    DataSource database = H2Databases.inMemory();
    try (OrderingEngine engine = Version6ShopDriver.engine(database, Clock.systemUTC()).build()) {
      OrderId order = chargedBack(engine, "pi");
      engine.payments().writeOff(order).orElseThrow();
      assertThat(TestSql.query(database, MARKS)).containsExactly(order.toString());

      var reversal =
          new ShopFacade.Call(
              ShopFacade.Operation.REVERSED, order.value(), 0, 0, 10, "pi", "dp_2", null);
      runOn(Release.VERSION_7, database, reversal);

      assertThat(engine.reports().openWork().reversedOrders()).isOne();
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @OnEachDatabase(
      value = {DatabaseKind.H2, DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = {DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB})
  @Tag("everything")
  void documentedUpdateRevealsChargebacksThatVersion6Recorded(DatabaseKind kind) throws Exception {
    try (HikariDataSource database = TestDatabase.pool(kind.newDatabase());
        OrderingEngine engine = Version6ShopDriver.engine(database, Clock.systemUTC()).build()) {
      OrderId hidden = chargedBack(engine, "pi_1");
      var again =
          new ShopFacade.Call(
              ShopFacade.Operation.REVERSED, hidden.value(), 0, 0, 10, "pi_1", "dp_2", null);
      engine.orders().payFromBalance(hidden, Money.of(50)).orElseThrow();
      engine.payments().writeOff(chargedBack(engine, "pi_2")).orElseThrow();
      runOn(Release.VERSION_6, database, again);
      assertThat(engine.reports().openWork().reversedOrders()).isZero();
      assertThat(engine.audit().drifts()).singleElement().asString().contains("open work hidden");

      DocumentedRepair.CLOSED_MARKS.run(database);

      assertThat(engine.reports().openWork().reversedOrders()).isOne();
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @Test
  @Tag("everything")
  void auditFindsAMarkOnAnOrderWithAnAmountDue() {
    DataSource database = H2Databases.inMemory();
    try (OrderingEngine engine = Version6ShopDriver.engine(database, Clock.systemUTC()).build()) {
      OrderId order = chargedBack(engine, "pi");

      TestSql.execute(database, "UPDATE ordering_order SET open_payments = 0");

      assertThat(engine.audit().drifts())
          .singleElement()
          .asString()
          .contains("open work hidden", order.toString());
    }
  }

  @OnEachDatabase(
      value = {DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = DatabaseKind.MARIADB)
  @Tag("everything")
  void upgradeMarksOnlyOrdersWithoutOpenWork(DatabaseKind kind) throws Exception {
    try (HikariDataSource database = TestDatabase.pool(kind.newDatabase())) {
      var life = new RandomShopActivity(Long.getLong("books.from", 1), ClockMode.TICKING);
      try (AutoCloseable older =
          ReportsAfterUpgradeTest.older(
              Release.VERSION_7, ApiVersion.LEDGER, database, life.clock(), life.sharesRefunds())) {
        for (int i = 0; i < 600; i++) {
          life.step(List.of((ShopFacade) older), ApiVersion.VERSION_7);
        }
      }
      try (OrderingEngine engine = Version6ShopDriver.engine(database, life.clock()).build()) {
        assertThat(TestSql.query(database, MARKS)).isNotEmpty();
        assertThat(engine.audit().drifts()).isEmpty();
        new BooksVerifier(engine, life, 1).run();
      }
    }
  }

  private static OrderId chargedBack(OrderingEngine engine, String payment) {
    ShopFixtures shop = ShopFixtures.over(engine);
    Checkout cart =
        Checkout.by(shop.user("Ada", 50).id()).item(shop.product("Mug", 100, 1).id(), 1);
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    engine.payments().record(order, PaymentEvent.received(payment, Money.of(100))).orElseThrow();
    engine.orders().ship(order).orElseThrow();
    engine
        .payments()
        .record(order, PaymentEvent.reversed(payment, "dp_" + payment, Money.of(50)))
        .orElseThrow();
    return order;
  }

  private static void runOn(Release release, DataSource database, ShopFacade.Call call)
      throws Exception {
    try (AutoCloseable older =
        ReportsAfterUpgradeTest.older(
            release, ApiVersion.LEDGER, database, Clock.systemUTC(), false)) {
      assertThat(((ShopFacade) older).run(call)).isTrue();
    }
  }
}

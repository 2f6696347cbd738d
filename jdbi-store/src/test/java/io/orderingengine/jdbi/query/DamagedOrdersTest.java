package io.orderingengine.jdbi.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.exception.StoreException;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.H2Databases;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a damaged order is named by whatever cannot skip it, and stops nothing else. */
class DamagedOrdersTest {
  private static final LocalDate DAY = LocalDate.parse("2026-03-01");

  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
  private final FakeProvider provider = new FakeProvider();
  private TestDatabase database;
  private OrderingEngine engine;
  private ProductOptionId mug;
  private Checkout cart;

  private void open(DatabaseKind kind) {
    open(kind.take());
  }

  private void open(TestDatabase tables) {
    database = tables;
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(database.open())
            .clock(clock)
            .refundHandler(provider)
            .build();
    var shop = ShopFixtures.over(engine);
    mug = shop.product("Mug", 1_190, 999).id();
    cart =
        Checkout.by(shop.user("Ada", 0).id())
            .item(mug, 2)
            .item(shop.product("Cup", 500, 999).id(), 1)
            .tax(TaxRates.percentIncluded(19));
  }

  @AfterEach
  void close() {
    if (engine != null) {
      engine.close();
      database.close();
    }
  }

  private OrderId place() {
    clock.advance(Duration.ofSeconds(1));
    return engine.orders().place(cart).orElseThrow().id();
  }

  private OrderId pay() {
    OrderId id = place();
    return engine
        .payments()
        .record(id, provider.add(PaymentEvent.received("pi_" + id, Money.of(2_880))))
        .orElseThrow()
        .id();
  }

  private OrderId payAndReturnAMug() {
    OrderId id = pay();
    engine
        .orders()
        .grantRefund(id, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), "return-" + id)
        .orElseThrow();
    return id;
  }

  private void execute(String sql, Object... values) {
    TestSql.execute(database.dataSource(), sql.replace("$", database.prefix()).formatted(values));
  }

  private static void assertNames(OrderId order, ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOf(StoreException.class)
        .hasMessageContaining("order " + order + " is damaged");
  }

  private void assertAuditLists(OrderId order) {
    assertThat(engine.audit().drifts())
        .filteredOn(drift -> drift.subject().endsWith("order"))
        .extracting(Drift::id)
        .containsOnly(order.value());
  }

  @OnEachDatabase
  void unreadableFirstRowOfATableStopsNoOtherOrder(DatabaseKind kind) {
    open(kind);
    OrderId damaged = place();
    engine.orders().changeMetadata(damaged, Map.of("gift", "yes")).orElseThrow();
    OrderId other = place();
    execute("UPDATE $order_change SET kind = 'OF_A_LATER_VERSION'");

    try (var restarted =
        OrderingEngine.builder().manualMaintenance().store(database.open()).clock(clock).build()) {
      restarted.orders().changeMetadata(other, Map.of("gift", "no")).orElseThrow();
      assertThat(restarted.orders().cancel(other).orElseThrow().state())
          .isEqualTo(OrderState.CANCELLED);
    }
  }

  @OnEachDatabase
  void reportsNameAnOrderThatLacksAnItem(DatabaseKind kind) {
    open(kind);
    payAndReturnAMug();
    OrderId damaged = payAndReturnAMug();
    execute("DELETE FROM $order_item WHERE order_id = %s AND product_detail_id = %s", damaged, mug);

    assertNames(damaged, () -> engine.reports().taxes(DAY, DAY, ZoneOffset.UTC));
    assertNames(damaged, () -> engine.reports().charges(DAY, DAY, ZoneOffset.UTC));
    assertNames(damaged, () -> engine.orders().account(damaged));

    assertNames(damaged, () -> engine.orders().details(damaged));

    assertAuditLists(damaged);
  }

  @OnEachDatabase
  void reportsAndListsNameAnOrderThatLacksItsPayment(DatabaseKind kind) {
    open(kind);
    pay();
    OrderId damaged = pay();
    pay();
    execute("DELETE FROM $payment WHERE order_id = %s", damaged);

    assertNames(damaged, () -> engine.orders().page(OrderQuery.all(), PageRequest.newestFirst(2)));
    assertNames(damaged, () -> engine.reports().totals(DAY, DAY, ZoneOffset.UTC));
    assertNames(damaged, () -> engine.reports().taxes(DAY, DAY, ZoneOffset.UTC));
    assertNames(damaged, () -> engine.reports().paymentEvents(DAY, DAY, ZoneOffset.UTC).toList());
    assertThat(
            engine
                .reports()
                .totals(DAY.plusDays(1), DAY.plusDays(1), ZoneOffset.UTC)
                .total()
                .orders())
        .isZero();
    assertAuditLists(damaged);
  }

  @OnEachDatabase
  void expiryGoesPastOrdersThatLackTheirPayment(DatabaseKind kind) {
    open(kind);
    List<OrderId> orders = Stream.generate(this::place).limit(9).toList();
    execute("DELETE FROM $payment WHERE order_id IN (%s, %s)", orders.get(0), orders.get(5));
    clock.advance(Duration.ofHours(1));

    MaintenanceReport report = engine.maintenance().runOnce(MaintenanceTask.EXPIRY);

    assertThat(report.expiredOrders()).isEqualTo(7);
    assertThat(report.failures())
        .map(failure -> failure.cause().getMessage())
        .containsExactly(
            "order " + orders.get(0) + " is damaged: it has no payment",
            "order " + orders.get(5) + " is damaged: it has no payment");
  }

  /** Drops a constraint, so it needs its own tables. */
  @Test
  void expiryAndTheAuditGoPastAnUnknownStatus() {
    DataSource h2 = H2Databases.inMemory();
    try (var tables = new TestDatabase.Supply(h2)) {
      open(tables.take());
      List<OrderId> orders = Stream.generate(this::place).limit(9).toList();
      OrderId damaged = orders.get(3);
      execute("ALTER TABLE $payment DROP CONSTRAINT $payment_status_check");
      execute("UPDATE $payment SET status = 'ON_HOLD' WHERE order_id = %s", damaged);
      clock.advance(Duration.ofHours(1));

      MaintenanceReport report = engine.maintenance().runOnce(MaintenanceTask.EXPIRY);

      assertThat(report.expiredOrders()).isEqualTo(8);
      assertThat(report.failures()).hasSize(1);
      assertThat(report.failures().get(0).cause())
          .hasMessageContainingAll("order " + damaged, "ON_HOLD");
      assertAuditLists(damaged);
      engine.close();
      engine = null;
    }
  }

  @OnEachDatabase(DatabaseKind.H2)
  void auditListsEachRowWithAnUnknownValue(DatabaseKind kind) {
    open(kind);
    List<OrderId> orders = Stream.generate(this::payAndReturnAMug).limit(3).toList();
    execute("UPDATE $order_tax SET rounding = 'FANCY' WHERE order_id = %s", orders.get(1));

    assertAuditLists(orders.get(1));
    assertNames(orders.get(1), () -> engine.reports().taxes(DAY, DAY, ZoneOffset.UTC));
  }

  @OnEachDatabase(DatabaseKind.H2)
  void refundsGoPastADamagedLedger(DatabaseKind kind) {
    open(kind);
    List<OrderId> orders = Stream.generate(this::payAndReturnAMug).limit(3).toList();
    execute("UPDATE $repayment SET reason = 'GIFT' WHERE order_id = %s", orders.get(0));

    MaintenanceReport report = engine.maintenance().runOnce(MaintenanceTask.REFUNDS);

    assertThat(report.sentRefunds()).isEqualTo(2);
    assertThat(report.failures()).hasSize(1);
    assertThat(report.failures().get(0).cause()).hasMessageContaining("order " + orders.get(0));
    assertAuditLists(orders.get(0));
  }

  @OnEachDatabase
  void listsByStateNameAnOrderThatLacksItsPayment(DatabaseKind kind) {
    open(kind);
    pay();
    OrderId damaged = pay();
    execute("DELETE FROM $payment WHERE order_id = %s", damaged);

    for (OrderState state : List.of(OrderState.AWAITING_SHIPMENT, OrderState.REFUNDED)) {
      OrderQuery query = OrderQuery.all().inState(state);
      assertNames(damaged, () -> engine.orders().page(query, PageRequest.oldestFirst(9)));
      assertNames(damaged, () -> engine.orders().count(query.withOption(mug), 9));
    }
  }

  @OnEachDatabase(DatabaseKind.H2)
  void queriesNameAnOrderWithAnUnknownRefundReason(DatabaseKind kind) {
    open(kind);
    OrderId damaged = payAndReturnAMug();
    execute("UPDATE $repayment SET reason = 'GIFT' WHERE order_id = %s", damaged);

    assertNames(damaged, () -> engine.orders().accounts(List.of(damaged)));
    assertNames(damaged, () -> engine.orders().history(damaged));
    assertNames(damaged, () -> engine.payments().pendingRefunds(damaged));
    assertNames(damaged, () -> engine.payments().pendingRefunds(PageRequest.oldestFirst(9)));
    assertNames(damaged, () -> engine.reports().paymentEvents(DAY, DAY, ZoneOffset.UTC).toList());
    assertNames(damaged, () -> engine.orders().cancel(damaged).orElseThrow());
  }
}

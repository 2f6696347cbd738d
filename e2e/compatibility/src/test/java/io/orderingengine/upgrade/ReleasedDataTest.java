package io.orderingengine.upgrade;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.books.ChargesInvariants;
import io.orderingengine.contract.books.OrderHistoryInvariants;
import io.orderingengine.contract.support.RenamedCalls;
import io.orderingengine.contract.support.SalesInvariants;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SchemaTestSupport;
import io.orderingengine.jdbi.SqlDump;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.TaxTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.EventDelayRow;
import io.orderingengine.spi.EventSubject;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;

/**
 * Tests that this version opens the data of each earlier release without loss, and can continue
 * selling. A release writes its SQL dumps with {@code -Ddata.store=FOLDER}. The dumps never change.
 */
@Tag("everything")
class ReleasedDataTest {
  private static final Path RELEASED = Path.of("released");

  /**
   * An SQL statement that simulates a process that was killed while retrying an event delivery. It
   * writes the row in the format that releases before schema version 5 used.
   */
  private static final String KILLED_DURING_RETRY =
      "UPDATE ordering_event_delay SET reason = CONCAT('trying again after: ', reason)"
          + " WHERE event_id = (SELECT MIN(id) FROM ordering_event)";

  private static final int ORDERS = 6;

  static Path dump(Path version, DatabaseKind kind) {
    return version.resolve(kind.name().toLowerCase(Locale.ROOT) + ".sql");
  }

  private static void store(Path dump, DataSource database) throws IOException, SQLException {
    Schema.in(database).migrate();
    SampleShopData.run(database);
    SampleShopData.failToDeliver(database);
    Files.createDirectories(dump.getParent());
    Files.writeString(dump, SqlDump.of(database));
  }

  @OnEachDatabase({
    DatabaseKind.H2,
    DatabaseKind.POSTGRESQL,
    DatabaseKind.MARIADB,
    DatabaseKind.MYSQL
  })
  void dataOfEachReleaseMigratesAndStaysUsable(DatabaseKind kind) throws IOException, SQLException {
    String toStore = System.getProperty("data.store");
    if (toStore != null) {
      store(dump(RELEASED.resolve(toStore), kind), kind.newDatabase());
    }
    try (Stream<Path> folders = Files.list(RELEASED)) {
      List<Path> versions = folders.filter(each -> Files.exists(dump(each, kind))).toList();
      assertThat(versions).contains(RELEASED.resolve("v1"), RELEASED.resolve("v16"));
      for (Path version : versions) {
        DataSource database = kind.newDatabase();
        SqlDump.load(database, Files.readString(dump(version, kind)));
        try (var pool = TestDatabase.pool(database)) {
          assertMigratesAndSells(pool);
        }
      }
    }
  }

  @OnEachDatabase(
      value = {DatabaseKind.H2, DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL},
      soakOnly = {DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void oldestShopsAreFinishedWithoutRefundHandler(DatabaseKind kind) throws IOException {
    for (String version : List.of("v1", "v2", "v4", "v5")) {
      DataSource database = kind.newDatabase();
      SqlDump.load(database, Files.readString(dump(RELEASED.resolve(version), kind)));
      try (var pool = TestDatabase.pool(database)) {
        Schema.in(pool).migrate();
        try (OrderingEngine engine =
            SampleShopData.engine(pool, SettableClock.at(SampleShopData.OPENED))) {
          assertIsFinishedManually(engine);
        }
      }
    }
  }

  private static void assertIsFinishedManually(OrderingEngine engine) {
    Payments payments = engine.payments();
    PageRequest all = PageRequest.oldestFirst(10);
    Order byCard = engine.orders().findByPaymentReference("card-7").orElseThrow();
    Order waiting = engine.orders().findByExternalId("waiting").orElseThrow();

    engine.orders().cancel(byCard.id()).orElseThrow();
    Order overpaid =
        payments
            .record(waiting.id(), PaymentEvent.received("card-9", Money.of(2_050)))
            .orElseThrow();

    assertThat(overpaid.status()).isEqualTo(OrderStatus.PAID);
    List<PendingRefund> pending = payments.pendingRefunds(all).items();
    assertThat(pending)
        .extracting(PendingRefund::paymentId, PendingRefund::amount)
        .containsExactlyInAnyOrder(tuple("card-7", Money.of(2_200)), tuple("card-9", Money.of(50)));

    pending.forEach(refund -> payments.recordManualRefund(refund.id()).orElseThrow());

    assertThat(payments.pendingRefunds(all).items()).isEmpty();
    assertThat(payments.history(byCard.id()))
        .filteredOn(RecordedPaymentEvent::isManual)
        .extracting(recorded -> recorded.event().amount())
        .containsExactly(Money.of(2_200));
    assertThat(engine.audit().drifts()).isEmpty();
  }

  private static void assertMigratesAndSells(DataSource database) {
    if (SchemaTestSupport.versions(database).size() < 5) {
      TestSql.execute(database, KILLED_DURING_RETRY);
    }
    Schema.in(database).migrate();
    Schema.in(database).validate();

    assertThat(SampleShopData.run(database))
        .as("orders replayed from stored idempotency keys")
        .extracting(Order::status, order -> order.payment().status(), Order::paymentAmount)
        .containsExactly(
            tuple(OrderStatus.PAID, PaymentStatus.PARTLY_REFUNDED, Money.of(3_767)),
            tuple(OrderStatus.PAID, PaymentStatus.PAID, Money.of(2_200)),
            tuple(OrderStatus.CANCELLED, PaymentStatus.REFUNDED, Money.of(2_000)),
            tuple(OrderStatus.PLACED, PaymentStatus.PENDING, Money.of(2_000)),
            tuple(OrderStatus.PLACED, PaymentStatus.PENDING, Money.of(1_050)),
            tuple(OrderStatus.PAID, PaymentStatus.PARTLY_REFUNDED, Money.of(1_030)));
    assertNoRowsAreLost(database);
    assertReportsAddUp(database);
    assertShopKeepsSelling(database);
  }

  private static void assertNoRowsAreLost(DataSource database) {
    try (OrderingStore rows = JdbiStore.of(database).build()) {
      assertThat(rows.queries().chunk(Table.ORDERS, 0, 10)).as("orders").hasSize(ORDERS);
      assertThat(rows.queries().chunk(Table.EVENT_DELAYS, 0, 10))
          .as("failed deliveries, each matching the subject of its event")
          .isNotEmpty()
          .allMatch(
              delay ->
                  delay.subjectId()
                      == EventSubject.of(rows.queries().find(Table.EVENTS, delay.eventId())))
          .extracting(EventDelayRow::reason)
          .containsOnly("java.lang.IllegalStateException: " + SampleShopData.NAME);
      StoreInvariants.assertHolds(rows);
    }
  }

  private static void assertReportsAddUp(DataSource database) {
    try (OrderingEngine engine =
        SampleShopData.engine(database, SettableClock.at(SampleShopData.OPENED))) {
      for (Order order :
          engine.orders().page(OrderQuery.all(), PageRequest.oldestFirst(ORDERS)).items()) {
        OrderHistoryInvariants.assertPlausible(order, engine.orders().history(order.id()));
        var unused = ChargesInvariants.assertHold(engine, order);
      }
      var day = LocalDate.ofInstant(SampleShopData.OPENED, ZoneOffset.UTC);
      var sales = new Amounts(Money.of(3_767 + 2_000 + 80), Money.of(2_200 + 950));
      var refunds = new Amounts(Money.of(919 + 2_000), Money.of(70));
      assertThat(engine.reports().totals(day, day, ZoneOffset.UTC).total())
          .isEqualTo(
              new Totals(4, sales, Money.of(333), Money.ZERO, refunds, Money.ZERO, Amounts.ZERO));
      SalesInvariants.assertHold(engine, day, day, ZoneOffset.UTC);
      assertThat(engine.reports().taxes(day, day, ZoneOffset.UTC).total())
          .containsExactly(
              new TaxTotals(
                  null,
                  sales.total(),
                  Money.ZERO,
                  refunds.total(),
                  Money.ZERO,
                  Money.ZERO,
                  Money.ZERO));
    }
  }

  private static void assertShopKeepsSelling(DataSource database) {
    var clock = SettableClock.at(SampleShopData.OPENED.plus(Duration.ofHours(1)));
    try (OrderingEngine engine = SampleShopData.engine(database, clock)) {
      User kim = engine.users().findByExternalId("kim").orElseThrow();
      assertThat(kim.name()).isEqualTo(SampleShopData.NAME);
      ProductOptionId red = engine.catalog().findOptionByExternalId("red").orElseThrow().id();
      assertThat(engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow().expiredOrders())
          .as("orders that expire now")
          .isEqualTo(2);
      Order order = engine.orders().checkout(Checkout.by(kim.id()).item(red, 2)).orElseThrow();
      List<ReturnedItem> one = List.of(ReturnedItem.toStock(red, 1));
      RenamedCalls.refundItems(engine.orders(), order.id(), one, newKey()).orElseThrow();
      assertThat(engine.catalog().findOption(red).orElseThrow().stock()).isEqualTo(100 - 2 - 1);
      assertThat(engine.catalog().bestSellers(Duration.ofDays(1), 10)).isNotEmpty();
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }
}

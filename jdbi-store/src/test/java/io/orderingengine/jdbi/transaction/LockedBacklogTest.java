package io.orderingengine.jdbi.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEvent;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;

/** Tests that each background loop goes past a row that a long transaction has locked. */
@Tag("everything")
class LockedBacklogTest {
  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
  private final Queue<OrderingEvent> delivered = new ConcurrentLinkedQueue<>();
  private final FakeProvider provider = new FakeProvider();
  private TestDatabase database;
  private OrderingEngine engine;
  private ShopFixtures shop;
  private Checkout mug;
  private Connection holder;

  private void open(DatabaseKind kind) throws SQLException {
    database = kind.take();
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(database.open())
            .clock(clock)
            .commandTimeout(Duration.ofSeconds(3))
            .bestSellers(true)
            .forgetKeysAfter(Duration.ofDays(1))
            .refundHandler(provider)
            .eventDelivery(Delivery.to(delivered::add))
            .build();
    shop = ShopFixtures.over(engine);
    mug = Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 10, 999).id(), 1);
    holder = database.dataSource().getConnection();
    holder.setAutoCommit(false);
  }

  @AfterEach
  void close() throws SQLException {
    if (holder != null) {
      holder.rollback();
      holder.close();
      engine.close();
      database.close();
    }
  }

  private List<OrderId> place(Checkout cart, int count) {
    return Stream.generate(() -> engine.orders().place(cart).orElseThrow().id())
        .limit(count)
        .toList();
  }

  private void lock(String table, String condition) throws SQLException {
    try (Statement statement = holder.createStatement()) {
      String sql =
          "SELECT created_at FROM %s%s WHERE %s FOR UPDATE"
              .formatted(database.prefix(), table, condition);
      assertThat(statement.executeQuery(sql).next()).isTrue();
    }
  }

  private List<String> column(String column, String table) {
    return TestSql.query(
        database.dataSource(),
        "SELECT %s FROM %s%s ORDER BY 1".formatted(column, database.prefix(), table));
  }

  private MaintenanceReport run(MaintenanceTask task) {
    return engine.maintenance().runOnce(task);
  }

  private static List<String> messages(MaintenanceReport report) {
    return report.failures().stream().map(failure -> failure.cause().getMessage()).toList();
  }

  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void otherOrdersExpireWhileOneIsLocked(DatabaseKind kind) throws SQLException {
    open(kind);
    OrderId locked = place(mug, 23).get(3);
    clock.advance(Duration.ofHours(1));
    lock("order", "id = " + locked);

    MaintenanceReport report = run(MaintenanceTask.EXPIRY);

    assertThat(report.expiredOrders()).isEqualTo(22);
    assertThat(messages(report))
        .singleElement()
        .asString()
        .startsWith("order " + locked + " failed");
    holder.rollback();
    assertThat(run(MaintenanceTask.EXPIRY).orElseThrow().expiredOrders()).isOne();
  }

  /** One timeout for each of the 150 orders would end the run before it reaches the others. */
  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void otherOrdersExpireBehindManyOrdersOfALockedOption(DatabaseKind kind) throws SQLException {
    open(kind);
    ProductOptionId cup = shop.product("Cup", 10, 999).id();
    place(Checkout.by(mug.userId()).item(cup, 1), 150);
    clock.advance(Duration.ofSeconds(1));
    place(mug, 22);
    clock.advance(Duration.ofHours(1));
    lock("product_details", "id = " + cup);

    MaintenanceReport report = run(MaintenanceTask.EXPIRY);

    assertThat(report.expiredOrders()).isEqualTo(22);
    assertThat(messages(report).get(0)).contains("product_details " + cup);
    holder.rollback();
    assertThat(run(MaintenanceTask.EXPIRY).orElseThrow().expiredOrders()).isEqualTo(150);
  }

  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void otherEventsAreDeliveredOnceWhileOneIsLocked(DatabaseKind kind) throws SQLException {
    open(kind);
    run(MaintenanceTask.EVENTS).orElseThrow();
    delivered.clear();
    List<OrderId> orders = place(mug, 30);
    OrderId locked = orders.get(7);
    lock("event", "id = " + column("id", "event").get(7));

    assertThat(messages(run(MaintenanceTask.EVENTS)))
        .singleElement()
        .asString()
        .contains("order " + locked);
    run(MaintenanceTask.EVENTS).orElseThrow();

    assertThat(delivered).map(OrderingEvent::orderId).containsExactlyInAnyOrderElementsOf(orders);
    assertThat(column("subject_id", "event")).containsExactly("" + locked);
    assertThat(engine.events().delayed(locked).orElseThrow().reason())
        .contains("cannot be deleted");
    holder.rollback();
    clock.advance(Duration.ofSeconds(1));
    run(MaintenanceTask.EVENTS).orElseThrow();
    assertThat(column("id", "event")).isEmpty();
    assertThat(column("id", "event_delay")).isEmpty();
  }

  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  void otherDeliveriesAreRetriedWhileOneDelayIsLocked(DatabaseKind kind) throws SQLException {
    open(kind);
    run(MaintenanceTask.EVENTS).orElseThrow();
    OrderId locked = place(mug, 5).get(0);
    Delivery failing = Delivery.to(event -> Integer.parseInt("down"));
    assertThat(TestMaintenance.tryDeliverEvents(engine, failing).deliveredEvents()).isZero();
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(Delivery.to(delivered::add));
    clock.advance(Duration.ofSeconds(1));
    lock("event_delay", "subject_id = " + locked);

    MaintenanceReport report = run(MaintenanceTask.EVENTS);

    assertThat(report.deliveredEvents()).isEqualTo(4);
    assertThat(messages(report))
        .isNotEmpty()
        .allMatch(message -> message.contains("order " + locked));
  }

  @OnEachDatabase(DatabaseKind.POSTGRESQL)
  void otherBucketsAreDeliveredWhileOneIsLocked(DatabaseKind kind) throws SQLException {
    open(kind);
    run(MaintenanceTask.EVENTS).orElseThrow();
    place(mug, 30);
    String bucket = column("bucket", "event").get(0);
    lock("event_bucket", "bucket = " + bucket);

    assertThat(messages(run(MaintenanceTask.EVENTS)).get(0)).contains("event bucket " + bucket);

    assertThat(column("bucket", "event")).containsOnly(bucket).hasSizeLessThan(30);
  }

  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void otherKeysArePurgedWhileOneIsLocked(DatabaseKind kind) throws SQLException {
    open(kind);
    IntStream.range(0, 30).forEach(i -> engine.orders().place(mug, "cart-" + i).orElseThrow());
    clock.advance(Duration.ofDays(2));
    String command = column("command", "command_key").get(0);
    lock(
        "command_key",
        "scope = %s AND command = '%s' AND idempotency_key = 'cart-7'"
            .formatted(mug.userId(), command));

    MaintenanceReport report = run(MaintenanceTask.KEY_PURGE);

    assertThat(report.purgedKeys()).isEqualTo(29);
    assertThat(messages(report)).singleElement().asString().contains("cart-7");
    holder.rollback();
    assertThat(run(MaintenanceTask.KEY_PURGE).orElseThrow().purgedKeys()).isOne();
  }

  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void otherSalesRowsAreCompactedWhileOneIsLocked(DatabaseKind kind) throws SQLException {
    open(kind);
    place(mug, 60);
    String locked = column("id", "sales").get(7);
    lock("sales", "id = " + locked);

    MaintenanceReport merged = run(MaintenanceTask.BEST_SELLER_COMPACTION);

    assertThat(merged.compactedRows()).isGreaterThan(40);
    assertThat(messages(merged)).singleElement().asString().contains("sales row " + locked);
    assertThat(engine.catalog().bestSellers(Duration.ofDays(1), 1).get(0).units()).isEqualTo(60);
    clock.advance(Duration.ofDays(70));
    assertThat(messages(run(MaintenanceTask.BEST_SELLER_COMPACTION))).hasSize(1);
    assertThat(column("id", "sales")).containsExactly(locked);
  }
}

package io.orderingengine.jdbi.database;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.FailingTask;
import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.jdbi.DatabaseException;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.JdbcProxy;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/**
 * Tests that maintenance takes a database that refuses all writes for an outage, but not one that
 * refuses one order.
 */
class RefusedWritesTest {
  private final SettableClock clock = SettableClock.at(Instant.parse("2026-03-01T10:00:00Z"));
  private final AtomicInteger refused = new AtomicInteger();
  private volatile SQLException error;

  /** Returns what each database reports for a full disk, and for read-only storage. */
  private static List<SQLException> errorsOf(DatabaseKind kind) {
    return switch (kind) {
      case H2 -> List.of(error("90028", 90_028), error("90031", 90_031), error("90097", 90_097));
      case POSTGRESQL -> List.of(error("53100", 0), error("53200", 0));
      default ->
          List.of(
              error("HY000", 1114),
              error("HY000", 1021),
              error("HY000", 1036),
              error("HY000", 1015),
              error("HY000", 3989),
              error("25006", 1792));
    };
  }

  private static SQLException error(String state, int code) {
    return new SQLException("no writes", state, code);
  }

  private Object refuseWrites(String sql, Callable<Object> proceed) throws Exception {
    if (error != null && sql.matches("(?s).*(UPDATE|MERGE INTO) .*_(order|repayment)\\b.*")) {
      refused.incrementAndGet();
      throw error(error.getSQLState(), error.getErrorCode());
    }
    return proceed.call();
  }

  @OnEachDatabase
  void eachTaskStopsAtItsFirstWriteAndIsListedAsFailing(DatabaseKind kind) {
    var provider = new FakeProvider();
    try (TestDatabase database = kind.take();
        OrderingEngine engine =
            OrderingEngine.builder()
                .manualMaintenance()
                .store(
                    database
                        .store(JdbcProxy.statements(database.dataSource(), this::refuseWrites))
                        .build())
                .clock(clock)
                .refundHandler(provider)
                .build()) {
      var shop = ShopFixtures.over(engine);
      Checkout cart =
          Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 10, 99).id(), 1);
      for (int i = 0; i < 12; i++) {
        engine.orders().place(cart).orElseThrow();
        OrderId id = engine.orders().place(cart).orElseThrow().id();
        engine
            .payments()
            .record(id, provider.add(PaymentEvent.received("pi_" + id, Money.of(10))))
            .orElseThrow();
        engine.orders().cancel(id).orElseThrow();
      }
      clock.advance(Duration.ofHours(1));

      for (SQLException each : errorsOf(kind)) {
        error = each;
        refused.set(0);
        MaintenanceReport report = engine.maintenance().runOnce();

        assertThat(refused).as("writes after error %s", each.getErrorCode()).hasValue(2);
        assertThat(report.failures())
            .hasSize(2)
            .allSatisfy(
                failure ->
                    assertThat(failure.cause())
                        .isInstanceOf(DatabaseException.class)
                        .hasMessageNotContaining("order "));
      }
      engine.maintenance().runOnce();
      assertThat(engine.maintenance().failingTasks())
          .map(FailingTask::task)
          .containsExactly(MaintenanceTask.EXPIRY, MaintenanceTask.REFUNDS);

      error = null;
      MaintenanceReport report = engine.maintenance().runOnce().orElseThrow();
      assertThat(List.of(report.expiredOrders(), report.sentRefunds())).containsOnly(12);
    }
  }

  @OnEachDatabase({DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void triggerThatRefusesOneOrderDoesNotStopTheOthers(DatabaseKind kind) {
    DataSource database = kind.dataSource();
    for (boolean isUnreadable : List.of(true, false)) {
      String prefix = kind.newPrefix();
      TestDatabase.createTables(database, prefix);
      try (HikariDataSource pool = TestDatabase.pool(database);
          OrderingEngine engine =
              OrderingEngine.builder()
                  .manualMaintenance()
                  .store(JdbiStore.of(pool).tablePrefix(prefix).build())
                  .clock(clock)
                  .build()) {
        var shop = ShopFixtures.over(engine);
        Checkout cart =
            Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 10, 99).id(), 1);
        OrderId bad = engine.orders().place(cart).orElseThrow().id();
        for (int i = 0; i < 40; i++) {
          engine.orders().place(cart).orElseThrow();
        }
        TestSql.execute(database, trigger(kind, prefix, bad, isUnreadable));
        clock.advance(Duration.ofHours(1));

        MaintenanceReport report = engine.maintenance().runOnce();

        assertThat(report.expiredOrders()).isEqualTo(40);
        assertThat(report.failures())
            .singleElement()
            .satisfies(failure -> assertThat(failure.cause()).hasMessageContaining("order " + bad));
      }
    }
  }

  private static String trigger(
      DatabaseKind kind, String prefix, OrderId id, boolean isUnreadable) {
    if (kind == DatabaseKind.POSTGRESQL) {
      return ("CREATE FUNCTION %1$srefuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE SQLSTATE '%3$s'; END $$;"
              + " CREATE TRIGGER refuse BEFORE UPDATE ON %1$sorder FOR EACH ROW WHEN (OLD.id = %2$s) EXECUTE FUNCTION %1$srefuse()")
          .formatted(prefix, id, isUnreadable ? "58030" : "P0001");
    }
    return ("CREATE TRIGGER %1$srefuse BEFORE UPDATE ON %1$sorder FOR EACH ROW IF OLD.id = %2$s"
            + " THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = %3$s; END IF")
        .formatted(prefix, id, isUnreadable ? 1030 : 1644);
  }
}

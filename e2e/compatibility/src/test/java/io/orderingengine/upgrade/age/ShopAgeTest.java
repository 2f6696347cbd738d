package io.orderingengine.upgrade.age;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestSql;
import io.orderingengine.jdbi.fixture.Waits;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.assertj.core.api.SoftAssertions;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that daily work reads at most 1.5 times the rows in a shop with ten times the past. */
@Tag("everything")
class ShopAgeTest {
  @OnEachDatabase(
      value = {DatabaseKind.POSTGRESQL, DatabaseKind.MYSQL},
      soakOnly = DatabaseKind.MYSQL)
  void dailyWorkDoesNotGrowWithThePast(DatabaseKind kind) {
    var softly = new SoftAssertions();
    try (DailyWorkMeter young = open(new AgedShop(kind, 6_000, 100));
        DailyWorkMeter old = open(new AgedShop(kind, 60_000, 100))) {
      young
          .calls()
          .forEach(
              (name, call) -> {
                Supplier<?> later = old.calls().get(name);
                softly
                    .assertThat(old.rowsRead(later))
                    .as(name)
                    .isPositive()
                    .isLessThanOrEqualTo(young.rowsRead(call) * 3 / 2);
                softly.<Object>assertThat(later.get()).as(name).isEqualTo(call.get());
              });
    }
    softly.assertAll();
  }

  @OnEachDatabase(
      value = {DatabaseKind.POSTGRESQL, DatabaseKind.MYSQL},
      soakOnly = DatabaseKind.POSTGRESQL)
  void stockLevelDoesNotReadEveryOrderOfAShopThatRecordsNoShipments(DatabaseKind kind) {
    var shop = new AgedShop(kind, 10_000, 100);
    DataSource database = shop.create();
    TestSql.execute(
        database, "UPDATE ordering_order SET shipped_at = NULL WHERE outside_amount IS NULL");
    Schema.in(database).migrate();
    String reserved =
        "SELECT SUM(quantity - refunded) FROM ordering_order_item i JOIN ordering_order o ON o.id = order_id"
            + " WHERE product_detail_id = %s AND status = 'PAID' AND shipped_at IS NULL";
    try (var meter = new DailyWorkMeter(shop, database)) {
      assertThat(meter.rowsRead(() -> meter.reserved(AgedShop.SLOW_SELLER))).isLessThan(3_000);
      for (ProductOptionId option : List.of(AgedShop.SLOW_SELLER, AgedShop.BEST_SELLER)) {
        assertThat(TestSql.query(database, reserved.formatted(option)))
            .containsExactly(String.valueOf(meter.reserved(option)));
      }
    }
  }

  private static DailyWorkMeter open(AgedShop shop) {
    DataSource database = shop.create();
    Schema.in(database).migrate();
    return new DailyWorkMeter(shop, database);
  }

  @Test
  void twoProcessesBuildIndexesOnPostgreSqlWithoutBlockingWrites() throws Exception {
    DataSource database = new AgedShop(DatabaseKind.POSTGRESQL, 15_000, 100).create();
    String interrupted =
        "CREATE UNIQUE INDEX CONCURRENTLY ordering_payment_refunded ON ordering_payment (status)";
    assertThatThrownBy(() -> TestSql.execute(database, interrupted))
        .hasStackTraceContaining("duplicated");
    String write = "UPDATE ordering_payment SET amount = amount WHERE id = ";
    CompletableFuture<?>[] upgrades;
    try (Handle sale = Jdbi.open(database).begin()) {
      sale.execute(write + 100_000_001);
      upgrades =
          Stream.generate(
                  () ->
                      CompletableFuture.runAsync(
                          Schema.in(database)::migrate, task -> new Thread(task).start()))
              .limit(2)
              .toArray(CompletableFuture<?>[]::new);
      String waiting =
          "SELECT 1 FROM pg_stat_progress_create_index WHERE datname = current_database() AND relid = to_regclass('ordering_payment') AND command LIKE '%CONCURRENTLY'";
      Waits.await("the build waits for the sale")
          .until(() -> !TestSql.query(database, waiting).isEmpty());
      TestSql.execute(database, write + 100_000_002);
      sale.commit();
    }
    CompletableFuture.allOf(upgrades).join();

    Schema.in(database).validate();
    assertThat(TestSql.query(database, "SELECT indexrelid FROM pg_index WHERE NOT indisvalid"))
        .isEmpty();
  }
}

package io.orderingengine.benchmarks.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.DatabaseServer;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.OrderPage;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.ShopOperations;
import io.orderingengine.benchmarks.shop.Workload;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.NoSuchElementException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that each operation leaves consistent rows with the engine, hand-written JDBC and JPA. */
@Tag("everything")
class BenchmarkTrialTest {
  private static final SeedData ROWS = new SeedData(50, 400, 50, 0);
  private static String url;

  @BeforeAll
  static void startPostgreSql() throws IOException {
    url = DatabaseServer.start(StoreKind.POSTGRESQL, BenchmarkSettings.read()).url();
  }

  private static BenchmarkTrial trial(Implementation kind, boolean hasAddress) throws Exception {
    return new BenchmarkTrial(
        StoreKind.URL, kind, ROWS, hasAddress, new BenchmarkSettings(6, 0, 0, url, 1, 1, 1));
  }

  @ParameterizedTest
  @CsvSource({"OURS, true", "JDBC, true", "JPA, true", "JDBC, false", "JPA, false"})
  void allOperationsLeaveConsistentRows(Implementation kind, boolean hasAddress) throws Exception {
    BenchmarkTrial trial = trial(kind, hasAddress);
    for (BenchmarkOperation path : BenchmarkOperation.values()) {
      trial.prepare(path, Workload.HOT, 30);
      IntStream.range(0, 30)
          .parallel()
          .forEach(call -> assertThatNoException().as("%s", path).isThrownBy(trial::run));
    }
    assertThatNoException().isThrownBy(trial::check);
  }

  @ParameterizedTest
  @EnumSource(names = {"OURS", "JDBC", "JPA"})
  void joinedTransactionLeavesConsistentRowsWhenForeignKeysAreDropped(Implementation kind)
      throws Exception {
    BenchmarkTrial trial = trial(kind, /* hasAddress= */ true);
    trial.dropForeignKeys();
    try (Connection connection = DriverManager.getConnection(url);
        ResultSet keys =
            connection.getMetaData().getImportedKeys(null, null, "ordering_order_item")) {
      assertThat(keys.next()).as("a foreign key is left").isFalse();
    }
    Duration work = Duration.ofMillis(50);
    trial.setHoldTime(work);
    trial.prepare(BenchmarkOperation.JOINED_TRANSACTION, Workload.HOT, 2);
    trial.run();
    long start = System.nanoTime();
    trial.run();
    assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(work.toNanos());
    assertThatNoException().isThrownBy(trial::check);
  }

  @Test
  void verificationPassesSoonAfterWorkloadChanges() throws Exception {
    BenchmarkTrial trial = trial(Implementation.JDBC, /* hasAddress= */ true);
    for (Workload workload : Workload.values()) {
      trial.prepare(BenchmarkOperation.CHECKOUT, workload, 1);
      trial.run();
    }
    assertThatNoException().isThrownBy(trial::check);
  }

  @Test
  void verificationFailsWhenOrderIsCancelledOutsideBenchmark() throws Exception {
    BenchmarkTrial trial = trial(Implementation.JDBC, /* hasAddress= */ false);
    trial.prepare(BenchmarkOperation.CHECKOUT, Workload.HOT, 1);
    trial.operations().cancel(trial.run());
    assertThatThrownBy(trial::check).hasMessage("1 events were expected, but 2 are stored");
  }

  @ParameterizedTest
  @EnumSource(names = {"OURS", "JDBC", "JPA"})
  void orderPageShowsParcelAndRefundOnlyToItsUser(Implementation kind) throws Exception {
    BenchmarkTrial trial = trial(kind, /* hasAddress= */ true);
    try (ShopOperations shop = trial.operations()) {
      Cart cart = trial.nextCart();
      long order = shop.placeOpenAndPay(cart);
      shop.ship(order, "1Z999");
      execute(
          "INSERT INTO ordering_refund (id, order_id, amount, created_at) VALUES (1, %s, 5, now())"
              .formatted(order));

      OrderPage page = shop.orderPage(cart.user(), order);
      assertThat(page.trackingNumbers()).containsExactly("1Z999");
      assertThat(page.refunds()).containsExactly(5L);
      assertThat(page.confirms(cart)).isFalse();
      assertThatThrownBy(() -> shop.orderPage(cart.user() + 1, order))
          .isInstanceOfAny(BusinessRuleException.class, NoSuchElementException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "closed payments, DELETE FROM ordering_open_payment",
    "tracked parcels, UPDATE ordering_shipment_item SET reference = NULL"
  })
  void verificationFailsWhenPurchaseIsIncomplete(String missing, String damage) throws Exception {
    BenchmarkTrial trial = trial(Implementation.JDBC, /* hasAddress= */ true);
    trial.prepare(BenchmarkOperation.PURCHASE, Workload.HOT, 1);
    trial.run();
    execute(damage);
    assertThatThrownBy(trial::check).hasMessage("1 %s were expected, but 0 are stored", missing);
  }

  private static void execute(String sql) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }
}

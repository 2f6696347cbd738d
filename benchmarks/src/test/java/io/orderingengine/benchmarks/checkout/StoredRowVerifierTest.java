package io.orderingengine.benchmarks.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.database.BenchmarkStore;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.BusinessRuleException;
import io.orderingengine.benchmarks.shop.Cart;
import io.orderingengine.benchmarks.shop.CartGenerator;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.ShopOperations;
import io.orderingengine.benchmarks.shop.Workload;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that verification passes for every implementation, and fails for an implementation with a
 * seeded bug.
 */
@Tag("everything")
class StoredRowVerifierTest {
  private static final int CHECKOUTS = 200;
  private static final SeedData ROWS = new SeedData(20, 400, CHECKOUTS, 50);

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  @ParameterizedTest
  @EnumSource
  void passesForEveryImplementation(Implementation kind) throws Exception {
    run(kind, operations -> operations);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          JDBC   | stock of option                               | UPDATE ordering_product_details SET stock = stock + 1 WHERE id = (SELECT MAX(id) FROM ordering_product_details)
          JDBC   | 200 events were expected, but 199 are stored  | DELETE FROM ordering_event WHERE id = (SELECT MIN(id) FROM ordering_event)
          JDBC   | their address were expected, but 199          | DELETE FROM benchmark_order_address LIMIT 1
          JPA    | their address were expected, but 199          | UPDATE benchmark_order_address SET city = 'Atlantis' LIMIT 1
          OURS   | their address were expected, but 199          | DELETE FROM ordering_order_metadata LIMIT 1
          SILENT | 0 events were expected, but 1 are stored      | INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at) VALUES (9999999999, 1, 'ORDER_PAID', 1, 1, 1, 1, CURRENT_TIMESTAMP)
          UPDATE | 200 updates were expected, but 199 are stored | UPDATE ordering_product_details SET stock = stock + 1 WHERE id = (SELECT MAX(id) FROM ordering_product_details)
          """)
  void detectsCorruptedRows(Implementation kind, String message, String damage) {
    assertThatThrownBy(
            () -> run(kind, operations -> new CorruptingOperations(operations, url, damage)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(message);
  }

  @Test
  void failsWhenAcknowledgedOrderIsNotStored() {
    assertThatThrownBy(
            () ->
                run(
                    Implementation.JDBC,
                    operations ->
                        cart -> cart.key().equals("cart-7") ? 7 : operations.checkout(cart)))
        .hasMessage("200 orders were expected, but 199 are stored");
  }

  @ParameterizedTest
  @EnumSource(names = {"JDBC", "MAPS"})
  void detectsIgnoredIdempotencyKey(Implementation kind) {
    assertThatThrownBy(
            () ->
                run(
                    kind,
                    operations ->
                        cart -> operations.checkout(withKey(cart, "" + UUID.randomUUID()))))
        .isInstanceOf(BusinessRuleException.class)
        .hasMessageContaining("coupon");
  }

  private static Cart withKey(Cart cart, String key) {
    return new Cart(cart.user(), cart.lines(), cart.coupon(), cart.total(), key, cart.address());
  }

  @Test
  void detectsMissingOrderInMapBaseline() {
    assertThatThrownBy(
            () ->
                run(
                    Implementation.MAPS,
                    operations ->
                        cart -> cart.key().equals("cart-7") ? 7 : operations.checkout(cart)))
        .hasMessage("200 orders were expected, but 199 are stored");
  }

  private void run(Implementation kind, UnaryOperator<ShopOperations> bug) throws Exception {
    var carts = new CartGenerator(Workload.HOT, ROWS, /* hasAddress= */ true);
    var settings = new BenchmarkSettings(4, 0, 0, url, 1, 1, 1);
    StoreKind store = kind == Implementation.MAPS ? StoreKind.MEMORY : StoreKind.URL;
    BenchmarkStore shop = BenchmarkStore.open(store, ROWS, settings);
    ShopOperations operations = bug.apply(shop.open(kind));
    IntStream.range(0, CHECKOUTS)
        .parallel()
        .forEach(number -> order(operations, carts.get(number)));
    new StoredRowVerifier(shop, carts).verify(operations, kind, CHECKOUTS, 0, 0);
  }

  private static void order(ShopOperations operations, Cart cart) {
    try {
      operations.viewCart(cart);
      operations.checkout(cart);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  /** A wrapper that corrupts the stored rows with an SQL statement when it is closed. */
  private record CorruptingOperations(ShopOperations operations, String url, String damage)
      implements ShopOperations {
    @Override
    public long checkout(Cart cart) throws SQLException {
      return operations.checkout(cart);
    }

    @Override
    public void close() {
      operations.close();
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        assertThat(statement.executeUpdate(damage)).isOne();
      } catch (SQLException e) {
        throw new AssertionError(e);
      }
    }
  }
}

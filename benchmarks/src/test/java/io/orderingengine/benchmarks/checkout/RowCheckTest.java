package io.orderingengine.benchmarks.checkout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
class RowCheckTest {
  private static final int CHECKOUTS = 200;
  private static final InitialRows ROWS = new InitialRows(20, 400, CHECKOUTS, 50);

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  @ParameterizedTest
  @EnumSource
  void passesForEveryImplementation(Implementation kind) throws Exception {
    run(kind, arm -> arm);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          JDBC   | stock of option                               | UPDATE ordering_product_details SET stock = stock + 1 WHERE id = (SELECT MAX(id) FROM ordering_product_details)
          JDBC   | 200 events were expected, but 199 are stored  | DELETE FROM ordering_event WHERE id = (SELECT MIN(id) FROM ordering_event)
          SILENT | 0 events were expected, but 1 are stored      | INSERT INTO ordering_event (id, bucket, type, subject_id, user_id, amount, version, created_at) VALUES (9999999999, 1, 'ORDER_PAID', 1, 1, 1, 1, CURRENT_TIMESTAMP)
          UPDATE | 200 updates were expected, but 199 are stored | UPDATE ordering_product_details SET stock = stock + 1 WHERE id = (SELECT MAX(id) FROM ordering_product_details)
          """)
  void detectsCorruptedRows(Implementation kind, String message, String damage) {
    assertThatThrownBy(() -> run(kind, arm -> new DamagingArm(arm, url, damage)))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(message);
  }

  @Test
  void detectsAcknowledgedOrderMissingFromDatabase() {
    assertThatThrownBy(
            () ->
                run(
                    Implementation.JDBC,
                    arm -> cart -> cart.key().equals("cart-7") ? 7 : arm.checkout(cart)))
        .hasMessage("200 orders were expected, but 199 are stored");
  }

  @ParameterizedTest
  @EnumSource(names = {"JDBC", "MAPS"})
  void detectsIgnoredIdempotencyKey(Implementation kind) {
    assertThatThrownBy(
            () -> run(kind, arm -> cart -> arm.checkout(withKey(cart, "" + UUID.randomUUID()))))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining("coupon");
  }

  private static Cart withKey(Cart cart, String key) {
    return new Cart(cart.user(), cart.lines(), cart.coupon(), cart.total(), key);
  }

  @Test
  void detectsMissingOrderInMapBaseline() {
    assertThatThrownBy(
            () ->
                run(
                    Implementation.MAPS,
                    arm -> cart -> cart.key().equals("cart-7") ? 7 : arm.checkout(cart)))
        .hasMessage("200 orders were expected, but 199 are stored");
  }

  @Test
  void detectsLostUpdateInMapBaseline() {
    var arm = new MapsArm(ROWS);
    Cart cart = new Carts(Workload.HOT, ROWS).get(0);
    long stock = arm.stocks.get(cart.lines().get(0).sku());
    arm.checkout(cart);
    arm.stocks.put(cart.lines().get(0).sku(), stock);
    assertThatThrownBy(arm::close).hasMessageContaining("do not match the orders");
  }

  private void run(Implementation kind, UnaryOperator<Arm> bug) throws Exception {
    var carts = new Carts(Workload.HOT, ROWS);
    var settings = new Settings(4, 0, 0, url, 1, 1, 1);
    StoreKind store = kind == Implementation.MAPS ? StoreKind.MEMORY : StoreKind.URL;
    Shop shop = Shop.open(store, ROWS, settings);
    Arm arm = bug.apply(shop.open(kind));
    IntStream.range(0, CHECKOUTS).parallel().forEach(number -> order(arm, carts.get(number)));
    new RowCheck(shop.rows(), carts).finish(arm, kind, CHECKOUTS, 0, 0);
  }

  private static void order(Arm arm, Cart cart) {
    try {
      arm.show(cart);
      arm.checkout(cart);
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  /** A wrapper that corrupts the stored rows with an SQL statement when it is closed. */
  private record DamagingArm(Arm arm, String url, String damage) implements Arm {
    @Override
    public long checkout(Cart cart) throws SQLException {
      return arm.checkout(cart);
    }

    @Override
    public void close() {
      arm.close();
      try (Connection connection = DriverManager.getConnection(url);
          Statement statement = connection.createStatement()) {
        assertThat(statement.executeUpdate(damage)).isOne();
      } catch (SQLException e) {
        throw new AssertionError(e);
      }
    }
  }
}

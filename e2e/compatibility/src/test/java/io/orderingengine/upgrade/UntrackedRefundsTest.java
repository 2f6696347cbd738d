package io.orderingengine.upgrade;

import static io.orderingengine.jdbi.fixture.DatabaseKind.H2;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MARIADB;
import static io.orderingengine.jdbi.fixture.DatabaseKind.MYSQL;
import static io.orderingengine.jdbi.fixture.DatabaseKind.POSTGRESQL;
import static io.orderingengine.upgrade.CardShopDriver.PRICE;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.SqlDump;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.SampleShopData;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.upgrade.FakeCardProvider.Webhook;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests orders with refunds of 300 and 200 that were sent before the engine tracked refunds. An
 * upgrade or an import stores the two refunds as one sum, but the provider lists them separately.
 * When such an order is cancelled, the remaining 500 must be refunded exactly once.
 */
@Tag("everything")
class UntrackedRefundsTest {
  private static final String OLD_SHOP =
      """
      CREATE TABLE users (id BIGINT, name VARCHAR(50));
      INSERT INTO users VALUES (1, 'Ada');
      CREATE TABLE balance (id BIGINT, user_id BIGINT, balance BIGINT);
      CREATE TABLE balance_history (id BIGINT, user_id BIGINT, amount BIGINT, transaction_type VARCHAR(20));
      CREATE TABLE coupon (id BIGINT, name VARCHAR(50), discount_price BIGINT, quantity BIGINT);
      CREATE TABLE issued_coupon (id BIGINT, user_id BIGINT, coupon_id BIGINT, status VARCHAR(20));
      CREATE TABLE product (id BIGINT, name VARCHAR(50));
      INSERT INTO product VALUES (1, 'Mug');
      CREATE TABLE product_details (id BIGINT, product_id BIGINT, price BIGINT, stock BIGINT);
      INSERT INTO product_details VALUES (1, 1, 1000, 8);
      CREATE TABLE orders (id BIGINT, user_id BIGINT, status VARCHAR(20), payment_amount BIGINT, order_date TIMESTAMP);
      INSERT INTO orders SELECT X, 1, 'PAID', 1000, '2025-04-02 10:00:00' FROM SYSTEM_RANGE(1, 2);
      CREATE TABLE order_item (id BIGINT, order_id BIGINT, product_detail_id BIGINT, unit_price BIGINT, quantity BIGINT);
      INSERT INTO order_item SELECT id, id, 1, 1000, 1 FROM orders;
      CREATE TABLE payment (id BIGINT, order_id BIGINT, status VARCHAR(20), amount BIGINT, paid_at TIMESTAMP, reference VARCHAR(50));
      INSERT INTO payment SELECT id, id, 'PAID', 1000, order_date, CONCAT('card-', id) FROM orders;
      INSERT INTO payment SELECT 10 + id, id, 'REFUNDED', -300, '2025-04-03 10:00:00', CONCAT('card-', id) FROM orders;
      INSERT INTO payment SELECT 20 + id, id, 'REFUNDED', -200, '2025-04-04 10:00:00', CONCAT('card-', id) FROM orders;
      """;

  private final SettableClock clock = SettableClock.at(SampleShopData.OPENED);
  private final FakeCardProvider provider = new FakeCardProvider();

  @OnEachDatabase(
      value = {H2, POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {POSTGRESQL, MYSQL})
  void remainderIsRefundedOnceAfterUpgradeFromSchemaVersion4(DatabaseKind kind) {
    DataSource database = StoredShop.load("v4/untracked-refunds", kind);
    List<Long> orders = StoredShop.orders(database);
    assertThat(orders).hasSize(2);
    orders.forEach(this::chargeAndRefund);
    assertRemainderIsRefundedOnce(database, orders);
  }

  @OnEachDatabase(
      value = {H2, POSTGRESQL, MARIADB, MYSQL},
      soakOnly = {POSTGRESQL, MARIADB, MYSQL})
  void remainderIsRefundedOnceAfterImport(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    try (var shop = new PaymentsApiShopDriver(database, clock)) {
      shop.importFrom(oldShop());
    }
    assertRemainderIsRefundedOnce(database, List.of(1L, 2L));
  }

  @Test
  void remainderIsRefundedOnceAfterImportIntoSchemaVersion5() {
    DataSource database = StoredShop.load("v5/import");
    chargeAndRefund(1);
    chargeAndRefund(2);
    assertRemainderIsRefundedOnce(database, List.of(1L, 2L));
  }

  private DataSource oldShop() {
    DataSource oldShop = H2.newDatabase();
    SqlDump.load(oldShop, OLD_SHOP);
    chargeAndRefund(1);
    chargeAndRefund(2);
    return oldShop;
  }

  private void chargeAndRefund(long order) {
    provider.charge(order, PRICE);
    provider.refundManually(order, 300);
    provider.refundManually(order, 200);
  }

  /** Cancels the first order before the engine has a refund handler, and the second afterwards. */
  private void assertRemainderIsRefundedOnce(DataSource database, List<Long> orders) {
    try (CardShopDriver shop = new PaymentsApiShopDriver(database, clock)) {
      orders.forEach(order -> assertRemainderIsRefundedOnce(shop, order));
    }
  }

  private void assertRemainderIsRefundedOnce(CardShopDriver shop, long order) {
    shop.cancel(order);
    assertThat(shop.pendingRefundAmount(order)).isEqualTo(500);
    for (int run = 0; run < 2; run++) {
      shop.sendRefunds(provider);
      assertThat(provider.sent(order)).extracting(Webhook::amount).containsExactly(500L);
      provider.list(FakeCardProvider.paymentOf(order)).forEach(shop::report);
      provider.forgetKeys();
      clock.advance(Duration.ofDays(1));
    }
    assertThat(List.of(provider.held(order), shop.pendingRefundAmount(order), shop.toPay(order)))
        .containsOnly(0L);
    assertThat(shop.drifts()).isEmpty();
  }
}

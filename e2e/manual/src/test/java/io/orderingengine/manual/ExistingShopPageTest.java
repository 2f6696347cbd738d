package io.orderingengine.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.examples.OutputCapture;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.imports.ShopImport;
import io.orderingengine.jdbi.imports.StockTaken;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs the snippets of docs/integrations/existing-shop.md. */
final class ExistingShopPageTest {
  /**
   * A legacy shop with one user and three orders: one paid by card, one on hold and one cancelled.
   */
  private static final String OLD_SHOP =
      """
      CREATE TABLE users (id BIGINT PRIMARY KEY, name VARCHAR(50));
      CREATE TABLE balance (id BIGINT PRIMARY KEY, user_id BIGINT, balance DECIMAL(10, 2));
      CREATE TABLE balance_history (id BIGINT PRIMARY KEY, balance_id BIGINT, amount DECIMAL(10, 2), transaction_type VARCHAR(20));
      CREATE TABLE coupon (id BIGINT PRIMARY KEY, discount_price DECIMAL(10, 2), quantity BIGINT);
      CREATE TABLE issued_coupon (id BIGINT PRIMARY KEY, user_id BIGINT, coupon_id BIGINT);
      CREATE TABLE product (id BIGINT PRIMARY KEY, name VARCHAR(50));
      CREATE TABLE product_details (id BIGINT PRIMARY KEY, product_id BIGINT, price DECIMAL(10, 2), stock BIGINT);
      CREATE TABLE orders (id BIGINT PRIMARY KEY, user_id BIGINT, status VARCHAR(20), payment_amount DECIMAL(10, 2), delivery_fee DECIMAL(10, 2), gift_wrap DECIMAL(10, 2), order_date TIMESTAMP);
      CREATE TABLE order_item (id BIGINT PRIMARY KEY, order_id BIGINT, product_detail_id BIGINT, unit_price DECIMAL(10, 2), quantity BIGINT);
      CREATE TABLE payment (id BIGINT PRIMARY KEY, order_id BIGINT, status VARCHAR(20), tx_id VARCHAR(50), terminal VARCHAR(9));
      INSERT INTO users VALUES (1, 'Ada');
      INSERT INTO balance VALUES (1, 1, 20.00);
      INSERT INTO product VALUES (1, 'Mug');
      INSERT INTO product_details VALUES (1, 1, 12.50, 3);
      INSERT INTO orders VALUES (1, 1, 'PAID', 31.00, 3, 3, '2026-01-02 03:04:05'), (2, 1, 'ON_HOLD', 15.50, 3, 0, '2026-01-02 03:04:05'), (3, 1, 'CANCELLED', 12.50, 0, 0, '2026-01-02 03:04:05');
      INSERT INTO order_item VALUES (1, 1, 1, 12.50, 2), (2, 2, 1, 12.50, 1), (3, 3, 1, 12.50, 1);
      INSERT INTO payment VALUES (1, 1, 'DONE', 'card-77', 'a'), (3, 3, 'DONE', 'card-79', 'b');
      """;

  private final HikariDataSource oldDatabase = pool("jdbc:h2:mem:old-shop");
  private final HikariDataSource pool = pool("jdbc:h2:mem:new-shop");

  private static HikariDataSource pool(String url) {
    var config = new HikariConfig();
    config.setJdbcUrl(url);
    return new HikariDataSource(config);
  }

  private static void create(DataSource database) {
    Jdbi.create(database).useHandle(handle -> handle.createScript(OLD_SHOP).execute());
  }

  @AfterEach
  void close() {
    oldDatabase.close();
    pool.close();
  }

  @Test
  void legacyShopIsCheckedAndImported() throws Exception {
    create(oldDatabase);
    List<String> checked =
        OutputCapture.linesOf(
            out -> {
              // tag::check[]
              ShopImport old = ShopImport.from(oldDatabase);
              System.out.println(old.check());
              // end::check[]
            });
    assertThat(checked).contains("To decide first:", "             order 2 status = ON_HOLD");

    // tag::explain[]
    ShopImport explained =
        ShopImport.from(oldDatabase)
            .select(
                Table.ORDERS, "SELECT t.*, delivery_fee + gift_wrap AS fee_amount FROM orders t")
            .ignore(Table.PAYMENTS, "terminal")
            .means("ON_HOLD", OrderStatus.PLACED)
            .means("ABORTED", PaymentStatus.CANCELLED)
            .means("BONUS", BalanceEntryType.TOP_UP)
            .shipped("ON_ITS_WAY") // can no longer be cancelled
            .fromBalance("STORE_CREDIT") // a payment method
            .decimals(2) // 12.50 becomes 1250
            .zone(ZoneId.of("Europe/Berlin")) // for times without a zone
            .stockTaken(StockTaken.AT_ORDER) // or AT_PAYMENT, or AT_SHIPMENT
            .accept("PAYMENT_KEPT", "NO_DEADLINE"); // the proposed repairs are right
    // end::explain[]
    // tag::copy[]
    Schema.in(pool).migrate();
    OrderingStore store = JdbiStore.of(pool).build();
    System.out.println(explained.copyTo(store));
    OrderingEngine engine = OrderingEngine.builder().store(store).build();
    // end::copy[]
    assertImportedShopWorks(engine);

    OrderingStore memory = InMemoryStore.create();
    explained.copyTo(memory);
    assertImportedShopWorks(OrderingEngine.builder().manualMaintenance().store(memory).build());
  }

  @Test
  void importedCardOrderIsRefundedThroughTheHandler() {
    create(oldDatabase);
    Schema.in(pool).migrate();
    OrderingStore store = JdbiStore.of(pool).build();
    ShopImport.from(oldDatabase)
        .select(Table.ORDERS, "SELECT t.*, delivery_fee + gift_wrap AS fee_amount FROM orders t")
        .ignore(Table.PAYMENTS, "terminal")
        .means("ON_HOLD", OrderStatus.PLACED)
        .decimals(2)
        .zone(ZoneId.of("Europe/Berlin"))
        .stockTaken(StockTaken.AT_ORDER)
        .accept("PAYMENT_KEPT", "NO_DEADLINE")
        .copyTo(store);
    List<String> sent = new ArrayList<>();
    RefundHandler cards =
        request -> {
          sent.add(request.paymentId() + " " + request.amount().amount());
          return "re_" + request.key();
        };
    try (var engine =
        OrderingEngine.builder().manualMaintenance().store(store).refundHandler(cards).build()) {
      OrderId order = engine.orders().cancel(OrderId.of(1)).orElseThrow().id();
      assertThat(engine.payments().history(order))
          .extracting(recorded -> recorded.event().type())
          .containsExactly(PaymentEvent.Type.RECEIVED);
      assertThat(engine.payments().pendingRefunds(order)).hasSize(1);

      assertThat(engine.maintenance().runOnce().sentRefunds()).isOne();
      assertThat(sent).containsExactly("card-77 3100");
      assertThat(engine.payments().pendingRefunds(order)).isEmpty();
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  private static void assertImportedShopWorks(OrderingEngine engine) {
    try (engine) {
      UserId ada = UserId.of(1);
      Order old = engine.orders().find(OrderId.of(1)).orElseThrow();
      assertThat(old.payment().reference()).isEqualTo("card-77");
      assertThat(old.feeAmount()).isEqualTo(Money.of(600));
      assertThat(old.items().get(0).name()).isEqualTo("Mug");
      assertThat(old.createdAt()).isAfter("2026-01-01T00:00:00Z");
      assertThat(engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow().expiredOrders())
          .isEqualTo(1);
      Checkout cart = Checkout.by(ada).item(ProductOptionId.of(1), 1);
      assertThat(engine.orders().checkout(cart).orElseThrow().id().value()).isGreaterThan(3);
      assertThat(engine.balances().find(ada).orElseThrow().amount()).isEqualTo(Money.of(750));
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }
}

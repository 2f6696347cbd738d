package io.orderingengine.imported;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.contract.support.TestReads;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.jdbi.JdbiStore;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.OnEachDatabase;
import io.orderingengine.jdbi.fixture.TestDatabase;
import io.orderingengine.jdbi.imports.ImportReport;
import io.orderingengine.jdbi.imports.ShopImport;
import io.orderingengine.jdbi.imports.StockTaken;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;

/**
 * Tests {@link ShopImport} on each database, with existing shops whose tables resemble the
 * engine's.
 */
@Tag("everything")
class ShopImportOnDatabasesTest {
  /**
   * The tables of the existing shop. In {@link #ROWS}, Ada has paid one order with a coupon and
   * cancelled another, and Bob has an unpaid order.
   */
  static final String TABLES =
      """
      CREATE TABLE users (id BIGINT PRIMARY KEY, name VARCHAR(500), email VARCHAR(500), created_at TIMESTAMP NOT NULL, modified_at TIMESTAMP NOT NULL);
      CREATE TABLE balance (id BIGINT PRIMARY KEY, user_id BIGINT, balance BIGINT, created_at TIMESTAMP NOT NULL, modified_at TIMESTAMP NOT NULL);
      CREATE TABLE balance_history (id BIGINT PRIMARY KEY, balance_id BIGINT, issued_coupon_id BIGINT, amount BIGINT, transaction_type VARCHAR(20), created_at TIMESTAMP NOT NULL);
      CREATE TABLE coupon (id BIGINT PRIMARY KEY, discount_price BIGINT, quantity BIGINT, created_at TIMESTAMP NOT NULL, modified_at TIMESTAMP NOT NULL);
      CREATE TABLE issued_coupon (id BIGINT PRIMARY KEY, user_id BIGINT, coupon_id BIGINT, status VARCHAR(20), used_at TIMESTAMP NULL, expired_at TIMESTAMP NOT NULL, created_at TIMESTAMP NOT NULL);
      CREATE TABLE product (id BIGINT PRIMARY KEY, brand VARCHAR(50), name VARCHAR(50), created_at TIMESTAMP NOT NULL, modified_at TIMESTAMP NOT NULL);
      CREATE TABLE product_details (id BIGINT PRIMARY KEY, product_id BIGINT, option_value VARCHAR(50), price DECIMAL(18, 2), stock BIGINT, created_at TIMESTAMP NOT NULL, modified_at TIMESTAMP NOT NULL);
      CREATE TABLE orders (id BIGINT PRIMARY KEY, user_id BIGINT, issued_coupon_id BIGINT, order_date TIMESTAMP NOT NULL, status VARCHAR(20), total_amount BIGINT, discount_amount BIGINT, payment_amount BIGINT, created_at TIMESTAMP NOT NULL, modified_at TIMESTAMP NOT NULL);
      CREATE TABLE order_item (id BIGINT PRIMARY KEY, order_id BIGINT, product_detail_id BIGINT, unit_price BIGINT, quantity BIGINT, created_at TIMESTAMP NOT NULL, modified_at TIMESTAMP NOT NULL);
      CREATE TABLE payment (id BIGINT PRIMARY KEY, order_id BIGINT, status VARCHAR(20), amount BIGINT, paid_at TIMESTAMP NULL, created_at TIMESTAMP NOT NULL, modified_at TIMESTAMP NOT NULL);
      """;

  static final String ROWS =
      """
      INSERT INTO users VALUES (1, 'Ada', 'ada@example.com', :t, :t), (2, 'Bob', NULL, :t, :t);
      INSERT INTO balance VALUES (11, 1, 5000, :t, :t), (12, 2, 0, :t, :t);
      INSERT INTO balance_history VALUES (1, 11, NULL, 5900, 'CHARGE', :t), (2, 11, 21, 900, 'USE', :t);
      INSERT INTO coupon VALUES (31, 101, 8, :t, :t);
      INSERT INTO issued_coupon VALUES (21, 1, 31, 'USED', :t, :later, :t), (22, 2, 31, 'ISSUED', NULL, :later, :t);
      INSERT INTO product VALUES (41, 'Acme', 'Mug', :t, :t);
      INSERT INTO product_details VALUES (51, 41, 'red', 300, 3, :t, :t), (52, 41, 'blue', 401, 9, :t, :t);
      INSERT INTO orders VALUES (61, 1, 21, :t, 'PAID', 1001, 101, 900, :t, :t), (62, 1, NULL, :t, 'CANCELLED', 300, 0, 300, :t, :t), (63, 2, NULL, :t, 'PENDING', 300, 0, 300, :t, :t);
      INSERT INTO order_item VALUES (71, 61, 51, 300, 2, :t, :t), (72, 61, 52, 401, 1, :t, :t), (73, 62, 51, 300, 1, :t, :t), (74, 63, 51, 300, 1, :t, :t);
      INSERT INTO payment VALUES (81, 61, 'DONE', 900, :t, :t, :t), (82, 62, 'REFUNDED', 300, :t, :t, :t), (83, 63, 'WAITING', 300, NULL, :t, :t);
      """;

  private static final Path BROKEN_SHOP =
      Path.of(
          "../..", "integrations", "shop-import", "src", "test", "resources", "broken-shop.sql");

  static void run(DatabaseKind kind, DataSource database, String script) {
    boolean isInnoDb = kind == DatabaseKind.MARIADB || kind.isMySql();
    String filled =
        script
            .replace("TIMESTAMP", isInnoDb ? "DATETIME" : "TIMESTAMP")
            .replace(":later", "'2037-01-01 00:00:00'")
            .replace(":t", "'2026-01-02 03:04:05'");
    Jdbi.create(database).useHandle(handle -> handle.createScript(filled).execute());
  }

  /** Returns an import with the answers that {@link #TABLES} and {@link #ROWS} need. */
  static ShopImport answered(DataSource database) {
    return ShopImport.from(database)
        .zone(ZoneId.systemDefault())
        .decimals(0)
        .stockTaken(StockTaken.AT_ORDER)
        .accept("NO_DEADLINE");
  }

  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void shippedInvoiceAndOrderWithASelectedDeadlineDoNotExpire(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    String changes =
        """
        UPDATE orders SET status = 'SHIPPED' WHERE id = 63;
        UPDATE orders SET status = 'PENDING', order_date = :later WHERE id = 62;
        DELETE FROM payment WHERE id = 82;
        """;
    run(kind, database, TABLES + ROWS + changes);
    TestDatabase.createTables(database);
    var store = JdbiStore.of(database).build();
    answered(database)
        .select(
            Table.ORDERS, "SELECT t.*, order_date + INTERVAL '14' DAY AS expires_at FROM orders t")
        .copyTo(store);

    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      assertThat(TestMaintenance.expireOrders(engine)).isZero();
      assertThat(TestReads.openInvoices(engine, PageRequest.oldestFirst(9)).items())
          .map(order -> order.id().value() + " " + order.state() + " " + order.toPay().amount())
          .containsExactly("63 SHIPPED_UNPAID 300");
      PaymentEvent transfer = PaymentEvent.received("transfer", Money.of(300));
      assertThat(engine.payments().record(OrderId.of(63), transfer).orElseThrow().state())
          .isEqualTo(OrderState.SHIPPED);
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @OnEachDatabase
  void onlyColumnsThatCanHaveDecimalsRaiseAQuestion(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    String script =
        """
        CREATE TABLE coupon (id INT, quantity DECIMAL(9, 2), discount_price DECIMAL(9, 2), minimum_order DECIMAL(9, 0), highest_discount %s);
        INSERT INTO coupon VALUES (1, 1, 50, 50, 50);
        """;
    run(kind, database, script.formatted(kind == DatabaseKind.POSTGRESQL ? "NUMERIC" : "FLOAT"));
    ShopImport shop = ShopImport.from(database).zone(ZoneOffset.UTC).only(Table.COUPONS);
    assertThat(shop.check().findings())
        .extracting(finding -> finding.value().replaceFirst(" = .*", ""))
        .containsExactlyInAnyOrder("discount_price", "highest_discount");
    assertThat(shop.decimals(2).check().findings()).isEmpty();
  }

  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void importedShopKeepsItsDataAndCanSell(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    run(kind, database, TABLES + ROWS);
    TestDatabase.createTables(database);
    var store = JdbiStore.of(database).build();
    answered(database).zone(ZoneId.of("Asia/Seoul")).copyTo(store);

    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      assertThat(engine.audit().drifts()).isEmpty();
      Order paid = engine.orders().find(OrderId.of(61)).orElseThrow();
      assertThat(paid.status()).isEqualTo(OrderStatus.PAID);
      assertThat(paid.createdAt()).hasToString("2026-01-01T18:04:05Z");
      assertThat(paid.items())
          .extracting(OrderItem::discountShare)
          .containsExactly(Money.of(60), Money.of(41));

      var day = LocalDate.of(2026, 1, 2);
      var sales = new Amounts(Money.of(900), Money.of(300));
      var refunds = new Amounts(Money.ZERO, Money.of(300));
      assertThat(engine.reports().totals(day, day, ZoneId.of("Asia/Seoul")).total())
          .isEqualTo(
              new Totals(2, sales, Money.of(101), Money.ZERO, refunds, Money.ZERO, Amounts.ZERO));
      assertThat(TestMaintenance.expireOrders(engine)).isEqualTo(1);
      ProductOptionId red = ProductOptionId.of(51);
      assertThat(engine.catalog().findOption(red).orElseThrow().stock()).isEqualTo(4);
      engine.orders().cancel(paid.id()).orElseThrow();
      Checkout cart = Checkout.by(UserId.of(1)).item(red, 6).coupon(IssuedCouponId.of(21));
      assertThat(engine.orders().checkout(cart).orElseThrow().id().value()).isGreaterThan(83);
      assertThat(engine.balances().find(UserId.of(1)).orElseThrow().amount())
          .isEqualTo(Money.of(5_000 + 900 - 1_800 + 101));
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @OnEachDatabase(soakOnly = {DatabaseKind.POSTGRESQL, DatabaseKind.MARIADB, DatabaseKind.MYSQL})
  void inconsistentShopIsRepairedDuringImport(DatabaseKind kind) throws IOException {
    DataSource database = kind.newDatabase();
    run(kind, database, Files.readString(BROKEN_SHOP));
    TestDatabase.createTables(database);
    JdbiStore store = JdbiStore.of(database).build();
    ShopImport shop =
        acceptingAllSuggestions(
            answered(database).decimals(2).means("COMPLETED", OrderStatus.PAID));
    ImportReport report = shop.copyTo(store);
    assertThat(Objects.requireNonNull(report.audit()).drifts()).isEmpty();
    assertThat(shop.copyTo(store)).hasToString(report.toString());
  }

  @OnEachDatabase
  void reservedWordsAreQuotedInSuggestedSelect(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    String renames =
        """
        ALTER TABLE orders RENAME TO "order";
        ALTER TABLE "order" ADD "limit" BIGINT;
        UPDATE "order" SET "limit" = id;
        """;
    boolean isInnoDb = kind == DatabaseKind.MARIADB || kind.isMySql();
    run(kind, database, TABLES + ROWS + renames.replace('"', isInnoDb ? '`' : '"'));
    ShopImport shop = answered(database);
    String literal =
        Pattern.compile("select\\(Table.ORDERS, \"((?:[^\"\\\\]|\\\\.)*)\"\\)")
            .matcher(shop.check().toString())
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    String select = literal.translateEscapes().replace("…", "external_id");
    assertThat(shop.select(Table.ORDERS, select).check().toString())
        .startsWith("Every row can be copied.");
  }

  @OnEachDatabase
  void omittedColumnIsReportedOnlyIfInformationWouldBeLost(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    String script =
        """
        CREATE TABLE coupon (id INT, discount_price INT, quantity INT, left_count INT, issued_count INT, is_active BOOLEAN, usable BOOLEAN, deleted BOOLEAN, status VARCHAR(9), valid_until TIMESTAMP NULL, issue_until TIMESTAMP NULL);
        INSERT INTO coupon VALUES (1, 100, 1, 0, 0, FALSE, TRUE, FALSE, 'ACTIVE', '2020-01-31 10:00:00', '2037-01-01 10:00:00'), (2, 100, 1, 1, 0, TRUE, TRUE, FALSE, 'INACTIVE', NULL, NULL);
        """;
    Jdbi.create(database).useHandle(handle -> handle.createScript(script).execute());
    ImportReport report =
        ShopImport.from(database)
            .only(Table.COUPONS)
            .select(Table.COUPONS, "SELECT id, discount_price, quantity FROM coupon")
            .check();
    assertThat(report.findings())
        .extracting(finding -> finding.value().replaceFirst(" = .*", ""))
        .containsExactlyInAnyOrder("left_count", "is_active", "status", "valid_until");
  }

  /**
   * Runs the import's dry run, and returns the import after applying every {@code accept(...)} call
   * that the resulting report suggests.
   */
  private static ShopImport acceptingAllSuggestions(ShopImport shop) {
    String[] suggestions =
        Pattern.compile("accept\\(\"(\\w+)\"\\)")
            .matcher(shop.check().toString())
            .results()
            .map(found -> found.group(1))
            .toArray(String[]::new);
    return shop.accept(suggestions);
  }

  /**
   * Returns a script that inserts two products. Both were created at 1:30 on the night when
   * daylight saving time ended: the first before the clocks went back, and the second afterwards.
   * The second product is soft-deleted.
   */
  private static String products(DatabaseKind kind) {
    return switch (kind) {
      case H2 ->
          """
          CREATE TABLE product (id BIGINT, name VARCHAR(9), deleted BIT, deleted_at TIMESTAMP, created_at TIMESTAMP WITH TIME ZONE);
          INSERT INTO product VALUES (1, 'Mug', FALSE, NULL, '2025-11-02 01:30:00-04'), (2, 'Cup', TRUE, NULL, '2025-11-02 01:30:00-05');
          """;
      case POSTGRESQL ->
          """
          CREATE TABLE product (id BIGINT, name TEXT, deleted BOOLEAN, deleted_at TIMESTAMP, created_at TIMESTAMPTZ) PARTITION BY RANGE (id);
          CREATE TABLE product_old PARTITION OF product FOR VALUES FROM (1) TO (100);
          INSERT INTO product VALUES (1, 'Mug', FALSE, NULL, '2025-11-02 01:30:00-04'), (2, 'Cup', TRUE, NULL, '2025-11-02 01:30:00-05');
          """;
      case MARIADB, MYSQL, MYSQL_PLAIN_URL ->
          """
          CREATE TABLE product (id BIGINT, name VARCHAR(9), deleted BIT(1), deleted_at DATETIME, created_at TIMESTAMP NULL) PARTITION BY HASH (id);
          SET SESSION sql_mode = '', time_zone = '+00:00';
          INSERT INTO product VALUES (1, 'Mug', b'0', '0000-00-00 00:00:00', '2025-11-02 05:30:00'), (2, 'Cup', b'1', '0000-00-00 00:00:00', '2025-11-02 06:30:00');
          SET SESSION sql_mode = DEFAULT, time_zone = DEFAULT;
          """;
    };
  }

  @OnEachDatabase
  void databaseSpecificColumnTypesAreImported(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    Jdbi.create(database)
        .useHandle(
            handle -> {
              handle.createScript(products(kind)).execute();
              handle.execute(
                  "CREATE TABLE product_details (id INT, product_id INT, price INT, stock INT)");
              handle.execute("INSERT INTO product_details VALUES (1, 1, 5, 5), (2, 2, 5, 5)");
            });
    TestDatabase.createTables(database);
    JdbiStore store = JdbiStore.of(database).build();
    ShopImport.from(database)
        .only(Table.PRODUCTS, Table.PRODUCT_OPTIONS)
        .zone(ZoneId.of("America/New_York"))
        .copyTo(store);
    assertThat(store.queries().chunk(Table.PRODUCTS, 0, 9))
        .extracting(ProductRow::createdAt)
        .containsExactly(
            Instant.parse("2025-11-02T05:30:00Z"), Instant.parse("2025-11-02T06:30:00Z"));
    assertThat(store.queries().chunk(Table.PRODUCT_OPTIONS, 0, 9))
        .extracting(ProductOptionRow::onSale)
        .containsExactly(true, false);
  }

  /** A shop whose ids are UUIDs. Ada has bought a mug, and Bob has no orders. */
  private static final String WITH_UUIDS =
      """
      CREATE TABLE users (id UUID PRIMARY KEY, name VARCHAR(50));
      CREATE TABLE balance (id UUID PRIMARY KEY, user_id UUID, balance BIGINT);
      CREATE TABLE balance_history (id UUID PRIMARY KEY, balance_id UUID, order_id UUID, amount BIGINT, transaction_type VARCHAR(20));
      CREATE TABLE product (id UUID PRIMARY KEY, name VARCHAR(50));
      CREATE TABLE product_details (id UUID PRIMARY KEY, product_id UUID, price BIGINT, stock BIGINT);
      CREATE TABLE orders (id UUID PRIMARY KEY, user_id UUID, status VARCHAR(20), payment_amount BIGINT);
      CREATE TABLE order_item (id UUID PRIMARY KEY, order_id UUID, product_detail_id UUID, unit_price BIGINT, quantity BIGINT);
      CREATE TABLE payment (id UUID PRIMARY KEY, order_id UUID, status VARCHAR(20), amount BIGINT);
      INSERT INTO users VALUES (:5, 'Ada'), (:3, 'Bob');
      INSERT INTO balance VALUES (:7, :5, 4000), (:8, :3, 0);
      INSERT INTO balance_history VALUES (:1, :7, NULL, 5000, 'CHARGE'), (:2, :7, :6, 1000, 'USE');
      INSERT INTO product VALUES (:9, 'Mug');
      INSERT INTO product_details VALUES (:4, :9, 1000, 5);
      INSERT INTO orders VALUES (:6, :5, 'PAID', 1000);
      INSERT INTO order_item VALUES (:1, :6, :4, 1000, 1);
      INSERT INTO payment VALUES (:1, :6, 'PAID', 1000);
      """;

  @OnEachDatabase(soakOnly = DatabaseKind.MYSQL)
  void uuidKeysBecomeExternalIdsAndNameTheFindings(DatabaseKind kind) {
    boolean isInnoDb = kind == DatabaseKind.MARIADB || kind.isMySql();
    String uuid = "'a0000000-0000-0000-0000-00000000000$1'";
    String id = isInnoDb ? "UNHEX(REPLACE(" + uuid + ", '-', ''))" : uuid;
    String script = WITH_UUIDS.replaceAll(":(\\d)", id);
    DataSource database = kind.newDatabase();
    run(kind, database, isInnoDb ? script.replace(" UUID", " BINARY(16)") : script);
    TestDatabase.createTables(database);
    JdbiStore store = JdbiStore.of(database).build();
    ShopImport.from(database)
        .zone(ZoneOffset.UTC)
        .stockTaken(StockTaken.AT_ORDER)
        .without(Table.COUPONS, Table.ISSUED_COUPONS)
        .copyTo(store);
    try (OrderingEngine engine =
        OrderingEngine.builder().manualMaintenance().store(store).build()) {
      User ada =
          engine.users().findByExternalId("a0000000-0000-0000-0000-000000000005").orElseThrow();
      Order order =
          engine.orders().findByExternalId("a0000000-0000-0000-0000-000000000006").orElseThrow();
      assertThat(ada.name() + " " + order.items().get(0).name()).isEqualTo("Ada Mug");
      assertThat(order.userId()).isEqualTo(ada.id());
      engine.orders().cancel(order.id()).orElseThrow();
      assertThat(engine.balances().find(ada.id()).orElseThrow().amount())
          .isEqualTo(Money.of(5_000));
    }

    run(kind, database, "UPDATE orders SET status = 'ON_HOLD'");
    run(kind, database, "UPDATE balance_history SET order_id = NULL, amount = amount + 1");
    run(kind, database, "ALTER TABLE payment ADD porto BIGINT DEFAULT 3");
    assertThat(
            ShopImport.from(database)
                .without(Table.COUPONS, Table.ISSUED_COUPONS)
                .check()
                .findings())
        .map(finding -> finding.row().replace("a0000000-0000-0000-0000-00000000000", "uuid-"))
        .contains("order uuid-6", "balance_history uuid-2", "payment uuid-1")
        .allMatch(row -> row.contains(" uuid-") || row.startsWith("table "));
  }

  /**
   * A database converts some timestamps itself, using the session's time zone. The imported instant
   * must not depend on that zone.
   */
  @OnEachDatabase(soakOnly = DatabaseKind.MARIADB)
  void allTimestampFormatsGiveSameInstant(DatabaseKind kind) {
    DataSource database = kind.newDatabase();
    Instant time = Instant.ofEpochSecond(1_767_322_800);
    String sql =
        switch (kind) {
          case H2 -> "TIMESTAMP WITH TIME ZONE '2026-01-02 03:00:00+00'";
          case POSTGRESQL -> "to_timestamp(1767322800)";
          case MARIADB, MYSQL, MYSQL_PLAIN_URL -> "FROM_UNIXTIME(1767322800)";
        };
    TestDatabase.createTables(database);
    JdbiStore store = JdbiStore.of(database).build();
    for (String written : List.of(sql, "'2026-01-02T03:00:00Z'", "'2026-01-02 12:00:00'")) {
      Schema.in(database).deleteAllRows();
      ShopImport.from(database)
          .only(Table.USERS)
          .select(Table.USERS, "SELECT 1 AS id, 'Ada' AS name, " + written + " AS created_at")
          .zone(ZoneId.of("Asia/Seoul"))
          .copyTo(store);
      UserRow ada = Objects.requireNonNull(store.queries().find(Table.USERS, 1));
      assertThat(ada.createdAt()).as(written).isEqualTo(time);
    }
  }
}

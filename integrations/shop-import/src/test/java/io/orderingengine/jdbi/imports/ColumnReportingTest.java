package io.orderingengine.jdbi.imports;

import static io.orderingengine.jdbi.imports.LampShopFixture.questions;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the import reports a source column to the user if and only if the column can affect
 * money, stock or what a customer is entitled to.
 */
@Tag("everything")
class ColumnReportingTest {
  /**
   * A table of {@link LampShopFixture}, with the columns that a custom SELECT must return for it.
   */
  private record Source(Table<?> table, String columns) {}

  private static final Map<String, Source> SOURCES =
      Map.of(
          "users", new Source(Table.USERS, "id, name"),
          "balance", new Source(Table.BALANCES, "id, user_id, balance"),
          "coupon", new Source(Table.COUPONS, "id, discount_price, quantity"),
          "issued_coupon", new Source(Table.ISSUED_COUPONS, "id, user_id, coupon_id"),
          "product", new Source(Table.PRODUCTS, "id, name"),
          "product_details", new Source(Table.PRODUCT_OPTIONS, "id, product_id, price, stock"),
          "orders", new Source(Table.ORDERS, "id, user_id, status, payment_amount, order_date"),
          "payment", new Source(Table.PAYMENTS, "id, order_id, status, amount, paid_at"));

  private static String add(String table, String column, String type, String value) {
    return "ALTER TABLE %s ADD %s %s DEFAULT %s".formatted(table, column, type, value);
  }

  private static Source source(String table) {
    return Objects.requireNonNull(SOURCES.get(table));
  }

  /** Configures a custom SELECT that returns only the table's required columns. */
  private static ShopImport selectRequiredColumns(ShopImport shop, String table) {
    Source source = source(table);
    return shop.select(source.table(), "SELECT " + source.columns() + " FROM " + table);
  }

  private static List<String> askedColumns(ShopImport shop) {
    return questions(shop).stream().map(each -> each.value().replaceFirst(" = .*", "")).toList();
  }

  private static long couponsLeft(ShopImport shop) {
    OrderingStore store = InMemoryStore.create();
    shop.copyTo(store);
    CouponRow coupon = Objects.requireNonNull(store.queries().find(Table.COUPONS, 1));
    return coupon.quantity();
  }

  @ParameterizedTest
  @ValueSource(strings = {"remaining_quantity", "remaining_count", "remain_qty", "잔여수량"})
  void couponWithNoRemainingQuantityIsImportedAsExhausted(String column) throws Exception {
    ShopImport shop =
        LampShopFixture.with("UPDATE coupon SET quantity = 1", add("coupon", column, "INT", "0"));
    assertThat(couponsLeft(shop)).isZero();
  }

  @Test
  void remainingCouponQuantityCanBeComputedInCustomSelect() throws Exception {
    ShopImport shop = LampShopFixture.with(add("coupon", "issued_count", "INT", "7"));
    assertThat(questions(shop)).singleElement().asString().contains("quantity_left");
    String select = "SELECT t.*, quantity - issued_count AS quantity_left FROM coupon t";
    assertThat(couponsLeft(shop.select(Table.COUPONS, select))).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({
    "coupon, left_cnt, INT, 0",
    "coupon, stock, INT, 0",
    "coupon, restmenge, INT, 0",
    "coupon, uses_remaining, VARCHAR(9), '''0'''",
    "coupon, issued_quantity, INT, 10",
    "coupon, is_valid, INT, 0",
    "issued_coupon, remaining_uses, INT, 0",
    "issued_coupon, usable, INT, 0",
    "issued_coupon, valid, BOOLEAN, FALSE",
    "product, available, INT, 0",
    "product, publish_status, INT, 0",
    "product_details, available, INT, 0",
    "product_details, remaining_stock, INT, 0",
    "product_details, in_stock, INT, 0",
    "product_details, lock_stock, INT, 2",
    "product_details, allocated, INT, 2",
    "product_details, sale_price, INT, 900",
    "balance, available_balance, INT, 0",
    "orders, refund_status, INT, 1",
    "orders, delivery_status, INT, 2",
    "orders, aftersale_status, INT, 3",
    "users, point, INT, 500"
  })
  void relevantColumnIsReportedOnceWithOrWithoutCustomSelect(
      String table, String column, String type, String value) throws Exception {
    ShopImport shop = LampShopFixture.with(add(table, column, type, value));
    ShopImport star = shop.select(source(table).table(), "SELECT t.* FROM " + table + " t");
    assertThat(askedColumns(shop)).as("without a SELECT").containsExactly(column);
    assertThat(askedColumns(star)).as("selected").containsExactly(column);
    assertThat(askedColumns(selectRequiredColumns(shop, table)))
        .as("left out")
        .containsExactly(column);
    assertThat(questions(selectRequiredColumns(shop, table).ignore(source(table).table(), column)))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "coupon, remaining_quantity, INT, 0",
    "coupon, min_order_amount, INT, 5000",
    "coupon, valid_until, DATE, '''2020-01-31'''",
    "coupon, is_active, BOOLEAN, FALSE",
    "coupon, deleted, INT, 1",
    "coupon, status, VARCHAR(9), '''INACTIVE'''",
    "issued_coupon, used_at, DATE, '''2020-01-31'''",
    "issued_coupon, is_used, BOOLEAN, TRUE",
    "issued_coupon, use_count, INT, 1",
    "issued_coupon, expired_at, DATE, '''2020-01-31'''",
    "product_details, reserved_stock, INT, 2",
    "product_details, available_stock, INT, 0",
    "payment, cancel_amount, INT, 4000"
  })
  void omittedColumnIsReportedIfItImposesRestriction(
      String table, String column, String type, String value) throws Exception {
    ShopImport shop =
        selectRequiredColumns(LampShopFixture.with(add(table, column, type, value)), table);
    assertThat(askedColumns(shop)).containsExactly(column);
  }

  @Test
  void inStockFlagIsReportedEvenIfAlwaysFalse() throws Exception {
    ShopImport shop = LampShopFixture.with(add("product_details", "in_stock", "BOOLEAN", "FALSE"));
    assertThat(askedColumns(shop)).containsExactly("in_stock");
  }

  @Test
  void omittedStatusColumnIsReportedIfCouponIsUsed() throws Exception {
    ShopImport shop = LampShopFixture.with("UPDATE issued_coupon SET status = 'USED'");
    assertThat(askedColumns(selectRequiredColumns(shop, "issued_coupon")))
        .containsExactly("status");
  }

  @Test
  void usageCounterIsReportedIfCouponHasNoStatusColumn() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
            "ALTER TABLE issued_coupon DROP status", add("issued_coupon", "use_count", "INT", "1"));
    assertThat(askedColumns(shop)).containsExactly("use_count");
  }

  @ParameterizedTest
  @CsvSource({"'stock, available AS for_sale', 1", "available AS stock, 0"})
  void reservedUnitsAreReportedUnlessAvailableStockIsSelected(String columns, int expected)
      throws Exception {
    String select = "SELECT id, product_id, price, " + columns + " FROM product_details";
    ShopImport shop =
        LampShopFixture.with(
            add("product_details", "available", "INT", "1"),
            add("product_details", "reserved", "INT", "2"));
    assertThat(questions(shop.select(Table.PRODUCT_OPTIONS, select))).hasSize(expected);
  }

  @Test
  void soldUnitsAreReportedIfInitialStockIsSelected() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
                "ALTER TABLE product_details RENAME COLUMN stock TO total_quantity",
                add("product_details", "sold_quantity", "INT", "8"))
            .select(
                Table.PRODUCT_OPTIONS,
                "SELECT id, product_id, price, total_quantity AS stock FROM product_details");
    assertThat(askedColumns(shop)).containsExactly("sold_quantity");
  }

  @ParameterizedTest
  @CsvSource({
    "product, stock_status_id, 7",
    "product, new_status, 1",
    "product, recommand_status, 1",
    "product, display_order, 0",
    "product, publish_status, 1",
    "product_details, stock_status_id, 7",
    "product_details, low_stock, 5",
    "product_details, lock_version, 5",
    "product_details, rest_api_version, 0",
    "product_details, stock_alert_threshold, 5",
    "orders, confirm_status, 1",
    "orders, comment_status, 1"
  })
  void informationalColumnIsNotReported(String table, String column, String value)
      throws Exception {
    ShopImport shop = LampShopFixture.with(add(table, column, "INT", value));
    assertThat(questions(shop)).as("without a SELECT").isEmpty();
    assertThat(questions(selectRequiredColumns(shop, table))).as("left out").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "users, email_status, INT, 1",
    "users, membership_status, INT, 1",
    "users, is_active, INT, 0",
    "users, wallet_id, INT, 4",
    "product, verify_status, INT, 1",
    "product, sale, INT, 100",
    "product, stock, INT, 28",
    "product, gift_point, INT, 10",
    "product_details, points, INT, 400",
    "product_details, sold_count, INT, 3",
    "product_details, inventory_id, INT, 3",
    "coupon, remaining_quantity, INT, 10",
    "coupon, valid_until, DATE, '''2999-01-31'''",
    "coupon, is_active, BOOLEAN, TRUE",
    "coupon, available_channel, VARCHAR(9), '''WEB'''",
    "issued_coupon, is_used, BOOLEAN, FALSE",
    "orders, print_state, INT, 1",
    "orders, earned_points, INT, 340"
  })
  void omittedColumnIsNotReportedIfHarmless(String table, String column, String type, String value)
      throws Exception {
    assertThat(
            questions(
                selectRequiredColumns(
                    LampShopFixture.with(add(table, column, type, value)), table)))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"quantity", "publish_count - receive_count"})
  void couponCountersAreNotReportedIfRemainingQuantityIsSelected(String remainder)
      throws Exception {
    String select = "SELECT id, discount_price, " + remainder + " AS quantity FROM coupon";
    ShopImport shop =
        LampShopFixture.with(
            add("coupon", "publish_count", "INT", "12"),
            add("coupon", "receive_count", "INT", "2"),
            add("coupon", "use_count", "INT", "1"));
    assertThat(couponsLeft(shop.select(Table.COUPONS, select))).isEqualTo(10);
  }

  @Test
  void ignoredColumnIsNotReportedWhenAnotherSelectReadsSameTable() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
                add("users", "cash", "INT", "0"), add("users", "total_points", "INT", "9"))
            .without(Table.BALANCE_HISTORIES)
            .select(Table.BALANCES, "SELECT id AS user_id, cash AS balance FROM users")
            .ignore(Table.USERS, "total_points");
    assertThat(questions(shop)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"BIGINT", "VARCHAR(9)"})
  void columnWithoutACounterpartIsExplainedInASentence(String idType) throws Exception {
    ShopImport shop =
        LampShopFixture.with(
            "ALTER TABLE users ALTER COLUMN id SET DATA TYPE " + idType,
            add("users", "\"creditLimit\"", "INT", "500"));

    assertThat(questions(shop))
        .singleElement()
        .asString()
        .contains(
            "user 1", "the engine has no such column", "ignore(Table.USERS, \"credit_limit\")")
        .doesNotContain("AS …");
    assertThat(questions(shop.ignore(Table.USERS, "credit_limit"))).isEmpty();
  }

  @Test
  void paymentsWithoutAStatusOrATimeGetAnAnswerThatKeepsTheRevenue() throws Exception {
    ShopImport shop = LampShopFixture.with("ALTER TABLE payment DROP COLUMN status, paid_at");

    assertThat(questions(shop))
        .isNotEmpty()
        .allMatch(question -> question.toString().contains("'PAID' AS status"));
    assertThat(
            questions(shop.select(Table.PAYMENTS, "SELECT t.*, 'PAID' AS status FROM payment t")))
        .isEmpty();
  }

  @Test
  void rowWithoutAnIdIsNamedByItsTable() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
            "ALTER TABLE balance DROP COLUMN id", add("balance", "credit_limit", "INT", "500"));
    assertThat(questions(shop))
        .singleElement()
        .asString()
        .contains("table ")
        .doesNotContain("balance 0");
  }
}

package io.orderingengine.jdbi.imports;

import static io.orderingengine.jdbi.imports.LampShopFixture.questions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.Table;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the first dry run reports all blocking problems at once, except those that depend on
 * how another problem is resolved.
 */
@Tag("everything")
class FirstDryRunTest {
  private static List<String> askedRows(ShopImport shop) {
    return questions(shop).stream().map(ImportFinding::row).toList();
  }

  @Test
  void unknownStatusDoesNotHideAmountMismatch() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
            "UPDATE orders SET status = '3'",
            "UPDATE order_item SET unit_price = 3000 WHERE id = 4");
    assertThat(questions(shop))
        .filteredOn(each -> !each.problem().endsWith("is not known"))
        .singleElement()
        .asString()
        .contains("order 3", "AMOUNTS_DIFFER");
    assertThat(questions(shop.means("3", OrderStatus.PAID).accept("AMOUNTS_DIFFER"))).isEmpty();
  }

  @Test
  void unknownStatusDoesNotCauseFalseAmountMismatch() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
            "UPDATE orders SET status = '3', payment_amount = payment_amount + id");
    assertThat(questions(shop.means("3", OrderStatus.PAID))).isEmpty();
    assertThat(questions(shop)).hasSize(3).allMatch(each -> each.value().equals("status = 3"));
  }

  @Test
  void unknownBalanceEntryTypeDoesNotHideUnrelatedProblems() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
            "UPDATE balance_history SET transaction_type = 'GIFT' WHERE id = 1",
            "UPDATE balance_history SET transaction_type = 'BUY' WHERE id = 2",
            "UPDATE orders SET status = 'CANCELLED' WHERE id = 3",
            "DELETE FROM payment WHERE id = 1");
    assertThat(askedRows(shop))
        .containsExactlyInAnyOrder("balance_history 1", "balance_history 2", "order 3");
    ShopImport answered =
        shop.means("GIFT", BalanceEntryType.TOP_UP)
            .means("BUY", BalanceEntryType.USE)
            .accept("PAYMENT_KEPT");
    assertThat(questions(answered)).isEmpty();
  }

  @Test
  void unknownBalanceEntryTypeDoesNotCauseFalseOrderProblem() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
            "UPDATE balance_history SET transaction_type = 'BUY', order_id = NULL WHERE id = 2",
            "DELETE FROM payment WHERE id = 1");
    assertThat(askedRows(shop)).containsExactly("balance_history 2");
    assertThat(questions(shop.means("BUY", BalanceEntryType.USE))).isEmpty();
  }

  @Test
  void incompleteBalanceEntryDoesNotHideOtherProblems() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
            "INSERT INTO balance_history (id, user_id, amount) VALUES (0, 1, 5)",
            "UPDATE orders SET status = 'CANCELLED' WHERE id = 3");
    assertThat(askedRows(shop)).containsExactly("order 3");
  }

  @Test
  void mappingIsSuggestedForOmittedColumn() throws Exception {
    String select = "SELECT id, product_id, price, stock%s FROM product_details";
    ShopImport shop =
        LampShopFixture.with("ALTER TABLE product_details ADD lock_stock INT DEFAULT 2");
    assertThat(questions(shop.select(Table.PRODUCT_OPTIONS, select.formatted(""))))
        .singleElement()
        .asString()
        .contains("\\\"LOCK_STOCK\\\" AS …", "available_stock");
    String answer = select.formatted(", stock - lock_stock AS available_stock");
    assertThat(questions(shop.select(Table.PRODUCT_OPTIONS, answer))).isEmpty();
  }

  @Test
  void suggestedFixForDeletedOrderIncludesAllDeletionColumns() throws Exception {
    ShopImport shop =
        LampShopFixture.with(
            "ALTER TABLE orders ADD (deleted BOOLEAN, deleted_at DATE)",
            "UPDATE orders SET deleted = TRUE, deleted_at = '2025-05-01' WHERE id = 2");
    assertThat(questions(shop))
        .singleElement()
        .asString()
        .contains("ignore(Table.ORDERS, \"deleted_at\", \"deleted\")");
    assertThat(questions(shop.ignore(Table.ORDERS, "deleted_at", "deleted"))).isEmpty();
  }

  @Test
  void suggestedFixResolvesUnknownDiscountType() throws Exception {
    ShopImport shop =
        LampShopFixture.with("ALTER TABLE coupon ADD discount_type CHAR(1) DEFAULT 'F'");
    assertThat(questions(shop))
        .singleElement()
        .asString()
        .contains("AS percent", "ignore(Table.COUPONS, \"discount_type\")");
    ShopImport answered =
        shop.select(Table.COUPONS, "SELECT t.*, 0 AS percent FROM coupon t")
            .ignore(Table.COUPONS, "discount_type");
    assertThat(questions(answered)).isEmpty();
  }

  @Test
  void allSchemaErrorsAreReportedInOneException() throws Exception {
    ShopImport shop =
        LampShopFixture.with("DROP TABLE coupon", "ALTER TABLE product_details DROP price")
            .select(Table.USERS, "SELECT * FROM no_members")
            .select(Table.PAYMENTS, "SELECT * FROM no_payments");
    assertThatIllegalArgumentException()
        .isThrownBy(shop::check)
        .withMessageContainingAll("no table for coupon", "AS price", "no_members", "no_payments");
  }
}

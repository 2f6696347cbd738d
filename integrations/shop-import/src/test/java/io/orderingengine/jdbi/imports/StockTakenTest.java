package io.orderingengine.jdbi.imports;

import static io.orderingengine.jdbi.imports.LampShopFixture.questions;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the import of a shop whose stock still includes the units of unpaid or unshipped orders.
 */
class StockTakenTest {
  private static final ProductOptionId LAMP = ProductOptionId.of(1);

  /**
   * Creates a shop with the given lamp stock, a paid order for two lamps, and an unpaid order for a
   * lamp and a bulb.
   */
  private static ShopImport shopWithLamps(long stock) throws Exception {
    return LampShopFixture.unanswered(
            "UPDATE product_details SET stock = " + stock + " WHERE id = 1",
            "ALTER TABLE orders ADD expires_at DATE",
            "UPDATE orders SET status = 'PENDING', expires_at = '2025-04-10' WHERE id = 2",
            "DELETE FROM payment WHERE id = 2")
        .zone(ZoneOffset.UTC);
  }

  /**
   * Returns two stock levels of the lamp: after the import, and after the unpaid order has expired.
   */
  private static List<StockLevel> lamps(ShopImport shop) {
    OrderingStore store = InMemoryStore.create();
    shop.copyTo(store);
    shop.copyTo(store); // a repeated import must produce the same rows
    try (var engine = OrderingEngine.builder().manualMaintenance().store(store).build()) {
      StockLevel copied = engine.catalog().stockLevel(LAMP).orElseThrow();
      assertThat(engine.audit().drifts()).isEmpty();
      assertThat(engine.maintenance().runOnce(MaintenanceTask.EXPIRY).orElseThrow().expiredOrders())
          .isOne();
      assertThat(engine.audit().drifts()).isEmpty();
      return List.of(copied, engine.catalog().stockLevel(LAMP).orElseThrow());
    }
  }

  @Test
  void unpaidOrderRaisesAQuestion() throws Exception {
    ShopImport shop = shopWithLamps(8);
    assertThat(questions(shop))
        .last()
        .asString()
        .contains("order 2", "stockTaken(StockTaken.AT_ORDER)", "AT_PAYMENT", "AT_SHIPMENT");
    assertThat(lamps(shop.stockTaken(StockTaken.AT_ORDER)))
        .extracting(StockLevel::available)
        .containsExactly(8L, 9L);
  }

  @Test
  void paidOrderRaisesAQuestionUntilItHasShipped() throws Exception {
    ShopImport shop = LampShopFixture.unanswered().zone(ZoneOffset.UTC);
    assertThat(questions(shop))
        .hasSize(3)
        .allMatch(question -> question.toString().contains("AT_SHIPMENT"));

    ShopImport shipped = LampShopFixture.unanswered("UPDATE orders SET status = 'SHIPPED'");
    assertThat(questions(shipped.zone(ZoneOffset.UTC))).isEmpty();
  }

  @Test
  void availableStockAnswersTheQuestionWhereItHasAValue() throws Exception {
    String select = "SELECT t.*, %s AS available_stock FROM product_details t";
    ShopImport shop = shopWithLamps(8);
    assertThat(questions(shop.select(Table.PRODUCT_OPTIONS, select.formatted("stock - 1"))))
        .isEmpty();
    assertThat(questions(shop.select(Table.PRODUCT_OPTIONS, select.formatted("NULLIF(stock, 8)"))))
        .as("the orders of lamps")
        .hasSize(2);
  }

  @Test
  void unpaidUnitsAreReservedIfSourceShopSubtractsStockAtPayment() throws Exception {
    assertThat(lamps(shopWithLamps(8).stockTaken(StockTaken.AT_PAYMENT)))
        .extracting(StockLevel::available)
        .containsExactly(7L, 8L);
  }

  @Test
  void unitsOfAShippedInvoiceAreSubtractedOnlyIfSourceShopWaitsForThePayment() throws Exception {
    ShopImport shop =
        LampShopFixture.unanswered(
                "UPDATE orders SET status = 'SHIPPED' WHERE id = 2",
                "UPDATE payment SET status = 'WAITING' WHERE id = 2")
            .zone(ZoneOffset.UTC);
    assertThat(questions(shop))
        .anyMatch(question -> question.toString().matches("order 2.*stockTaken.*"));
    try (var engine = LampShopFixture.imported(shop.stockTaken(StockTaken.AT_PAYMENT))) {
      assertThat(engine.catalog().stockLevel(LAMP)).contains(new StockLevel(LAMP, 9, 2, 7, 0));
    }
    try (var engine = LampShopFixture.imported(shop.stockTaken(StockTaken.AT_SHIPMENT))) {
      assertThat(engine.catalog().stockLevel(LAMP)).contains(new StockLevel(LAMP, 8, 2, 6, 0));
    }
  }

  @Test
  void unshippedUnitsAreReservedIfSourceShopSubtractsStockAtShipment() throws Exception {
    assertThat(lamps(shopWithLamps(8).stockTaken(StockTaken.AT_SHIPMENT)))
        .containsExactly(new StockLevel(LAMP, 8, 3, 5, 0), new StockLevel(LAMP, 8, 2, 6, 0));
  }

  @Test
  void negativeStockIsAShortageThatADeliveryCoversFirst() throws Exception {
    OrderingStore store = InMemoryStore.create();
    shopWithLamps(-3).stockTaken(StockTaken.AT_ORDER).copyTo(store);
    try (var engine = OrderingEngine.builder().manualMaintenance().store(store).build()) {
      assertThat(engine.orders().missingUnits(LAMP).values()).containsExactlyInAnyOrder(1L, 2L);

      assertThat(engine.catalog().adjustStock(LAMP, 10).orElseThrow().stock()).isEqualTo(7);
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  @Test
  void shortageIsRecordedWhenUnpaidUnitsExceedStock() throws Exception {
    ShopImport shop = shopWithLamps(0).stockTaken(StockTaken.AT_PAYMENT);
    assertThat(shop.check().findings())
        .filteredOn(finding -> finding.problem().equals(ImportProblem.STOCK_SHORT.of().text()))
        .extracting(ImportFinding::row)
        .containsExactly("product_details 1");
    assertThat(lamps(shop))
        .containsExactly(new StockLevel(LAMP, 2, 3, 0, 1), new StockLevel(LAMP, 2, 2, 0, 0));
  }
}

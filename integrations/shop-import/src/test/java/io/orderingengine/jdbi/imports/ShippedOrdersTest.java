package io.orderingengine.jdbi.imports;

import static io.orderingengine.jdbi.imports.LampShopFixture.imported;
import static io.orderingengine.jdbi.imports.LampShopFixture.questions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the import asks if it cannot tell whether Tom's order has left. */
class ShippedOrdersTest {
  private static OrderState state(ShopImport shop) {
    try (OrderingEngine engine = imported(shop)) {
      return engine.orders().find(OrderId.of(2)).orElseThrow().state();
    }
  }

  /** Returns a shop without a zone, which has a local time of 20 minutes ago in a column. */
  private static ShopImport withRecent(String column, ZoneId zone) throws Exception {
    return LampShopFixture.unanswered(
            "ALTER TABLE orders ADD shipped_at TIMESTAMP",
            "UPDATE orders SET %s = '%s' WHERE id = 2"
                .formatted(
                    column, LocalDateTime.now(zone).minusMinutes(20).withNano(0).withSecond(1)))
        .stockTaken(StockTaken.AT_ORDER);
  }

  @ParameterizedTest
  @ValueSource(strings = {"COMPLETED", "closed", "Abgeschlossen"})
  void finalStatusThatIsOnlyDeclaredPaidIsAQuestion(String word) throws Exception {
    ShopImport shop =
        LampShopFixture.with("UPDATE orders SET status = '" + word + "' WHERE id = 2")
            .means(word, OrderStatus.PAID);
    assertThat(questions(shop))
        .singleElement()
        .asString()
        .contains("order 2", "shipped(\"" + word + "\")");
    assertThat(state(shop.shipped(word))).isEqualTo(OrderState.SHIPPED);
    assertThat(state(shop.accept("NOT_SHIPPED"))).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Europe/Berlin", "Pacific/Kiritimati", "America/Anchorage"})
  void timesWithoutAZoneAreAQuestion(ZoneId zone) throws Exception {
    ShopImport shop = withRecent("shipped_at", zone);
    assertThat(questions(shop)).singleElement().asString().contains("time zone", "zone(");
    assertThatIllegalStateException().isThrownBy(() -> imported(shop));
    assertThat(state(shop.zone(zone))).isEqualTo(OrderState.SHIPPED);
  }
}

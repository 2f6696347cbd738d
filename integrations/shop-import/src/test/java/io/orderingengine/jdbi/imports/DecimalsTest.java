package io.orderingengine.jdbi.imports;

import static io.orderingengine.jdbi.imports.LampShopFixture.imported;
import static io.orderingengine.jdbi.imports.LampShopFixture.questions;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the import of a shop whose amounts are all whole, such as a lamp for 30000.00. */
class DecimalsTest {
  private static ShopImport withPrices(String type) throws Exception {
    return LampShopFixture.with(
        "ALTER TABLE product_details ALTER price DECIMAL(12, 2)",
        "ALTER TABLE product_details ALTER price " + type);
  }

  private static long price(ShopImport shop) {
    try (OrderingEngine engine = imported(shop)) {
      return engine.catalog().findOption(ProductOptionId.of(1)).orElseThrow().price().amount();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"DECIMAL(12, 2)", "DOUBLE PRECISION", "DECFLOAT", "VARCHAR(12)"})
  void columnWithDecimalPlacesIsAQuestion(String type) throws Exception {
    ShopImport shop = withPrices(type);
    assertThat(questions(shop))
        .singleElement()
        .asString()
        .contains("product_details", "price", "decimals(2)", "decimals(0)");
    assertThat(price(shop.decimals(2))).isEqualTo(3_000_000);
    assertThat(price(shop.decimals(0))).isEqualTo(30_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"INT", "DECIMAL(12, 0)"})
  void columnWithoutDecimalPlacesHasMinorUnits(String type) throws Exception {
    assertThat(price(withPrices(type))).isEqualTo(30_000);
  }
}

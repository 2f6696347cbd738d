package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.examples.shop.ShopSettings.OptionSettings;
import io.orderingengine.examples.shop.ShopSettings.ProductSettings;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.math.BigDecimal;
import java.util.Currency;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ProductLoaderTest {
  private static final OptionSettings RED =
      new OptionSettings("red", "MUG-RED", new BigDecimal("12.00"), 40L);
  private static final OptionSettings BLUE =
      new OptionSettings("blue", "MUG-BLUE", new BigDecimal("12.5"), 25L);

  @Test
  void restartAddsNewOptionsAndKeepsChangesOfStaff() {
    try (var shop = TestShop.open()) {
      Catalog catalog = shop.engine().catalog();
      start(shop, RED);
      ProductOption red = catalog.findOptionByExternalId("MUG-RED").orElseThrow();
      catalog.adjustStock(red.id(), -30).orElseThrow();
      catalog.changeOptionExternalId(red.id(), "CUP-RED").orElseThrow();

      start(shop, RED, BLUE);

      assertThat(catalog.findByExternalId("mug").orElseThrow().options())
          .extracting(ProductOption::externalId, ProductOption::price, ProductOption::stock)
          .containsExactly(
              tuple("CUP-RED", Money.of(12_00), 10L), tuple("MUG-BLUE", Money.of(12_50), 25L));
    }
  }

  @Test
  void mistakesNameTheirProduct() {
    var tooPrecise = new OptionSettings("red", "MUG-RED", new BigDecimal("12.505"), 1L);
    var mug = new ProductSettings("mug", "Mug", List.of(RED));
    try (var shop = TestShop.open()) {
      assertThatThrownBy(() -> start(shop, tooPrecise)).hasMessageContaining("product mug");
      assertThatThrownBy(() -> start(shop, RED, RED))
          .hasMessageContaining("mug 'red' is listed twice");
      assertThatThrownBy(() -> settings(mug, mug)).hasMessageContaining("'mug' is listed twice");
    }
  }

  private static ShopSettings settings(ProductSettings... products) {
    Currency dollars = Currency.getInstance("USD");
    return new ShopSettings("Acme", dollars, BigDecimal.ONE, BigDecimal.ONE, "", List.of(products));
  }

  private static void start(TestShop shop, OptionSettings... options) {
    var mug = new ProductSettings("mug", "Mug", List.of(options));
    new ProductLoader(shop.engine(), settings(mug)).load();
  }
}

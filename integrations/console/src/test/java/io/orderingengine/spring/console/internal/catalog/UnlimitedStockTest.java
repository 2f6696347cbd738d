package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.catalog.NewProductOption.UNLIMITED;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UnlimitedStockTest {
  private static final String HUGE_NUMBER = "\\d{15}|\\d{3}(,\\d{3}){4}";

  private final ConsoleFixture shop = new ConsoleFixture();
  private final Catalog catalog = shop.engine.catalog();
  private final Product book =
      catalog
          .add(
              NewProduct.named("Book")
                  .option("PDF", Money.of(9), UNLIMITED)
                  .option("Paper", Money.of(9), 4))
          .orElseThrow();
  private final ProductOptionId pdf = book.option("PDF").id();
  private final Checkout cart = Checkout.by(shop.customer("Ada", 1_000)).item(pdf, 3);
  private final OrderId order = shop.engine.orders().checkout(cart).orElseThrow().id();
  private final String stockForm = "act?do=stock&id=" + pdf;

  private long stock() {
    return catalog.findOption(pdf).orElseThrow().stock();
  }

  @ParameterizedTest
  @CsvSource({"en, Unlimited", "ko, 무제한"})
  void everyPageShowsWordAfterSale(String language, String word) {
    shop.engine.orders().ship(order).orElseThrow();
    shop.language = language;
    for (String address :
        List.of(
            "",
            "products",
            "products?stock=low",
            EntityType.PRODUCT.url(book.id().value()),
            EntityType.OPTION.url(pdf.value()),
            stockForm,
            "act?do=exchange&id=" + order)) {
      assertThat(textOf(shop.page(address)))
          .as(address)
          .containsIgnoringCase(word)
          .doesNotContainPattern(HUGE_NUMBER);
    }
  }

  @Test
  void stockAboveMaximumIsUnlimited() throws Exception {
    catalog.adjustStock(pdf, 3).orElseThrow();
    shop.engine.orders().cancel(order).orElseThrow();
    assertThat(stock()).isEqualTo(UNLIMITED + 3);
    assertThat(shop.text(stockForm)).contains("|On hand|Unlimited|", "|Available|Unlimited|");
  }

  @ParameterizedTest
  @CsvSource({"en, Unlimited", "ko, 무제한"})
  void untouchedFormChangesNothing(String language, String word) throws Exception {
    shop.engine.orders().ship(order).orElseThrow();
    shop.language = language;
    String form = shop.page(stockForm);
    assertThat(form).contains("value=\"" + word + "\"");
    assertThat(shop.submitForm(form)).doesNotContain("aria-invalid");
    assertThat(stock()).isEqualTo(UNLIMITED - 3);
  }

  @Test
  void operatorCanLimitStockAndUndoThat() throws Exception {
    shop.performAction(stockForm, "onHand", "10");
    assertThat(stock()).isEqualTo(7);

    assertThat(shop.performAction(stockForm, "onHand", " unlimited"))
        .contains("|-Unlimited|")
        .doesNotContainPattern(HUGE_NUMBER);
    assertThat(stock()).isEqualTo(UNLIMITED - 3);
    assertThat(shop.text("actions")).contains("From Unlimited to 10", "From 10 to Unlimited");
  }
}

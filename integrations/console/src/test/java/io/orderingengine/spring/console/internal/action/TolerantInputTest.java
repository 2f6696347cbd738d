package io.orderingengine.spring.console.internal.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.value.Money;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests input that differs from the stored text in case, accents or invisible spaces. */
class TolerantInputTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final ProductOptionId mug = shop.mug(100);

  private String search(String text) throws Exception {
    return shop.page(
        "find?q=" + URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20"));
  }

  private void ship(String externalId, String tracking) {
    Checkout cart = Checkout.by(shop.customer("Ada", 100)).item(mug, 1).externalId(externalId);
    OrderId id = shop.engine.orders().checkout(cart).orElseThrow().id();
    shop.engine
        .orders()
        .ship(id, NewShipment.ofRest().reference(tracking), externalId)
        .orElseThrow();
  }

  private String sku() {
    return shop.engine.catalog().findOption(mug).orElseThrow().externalId();
  }

  @Test
  void trackingNumberFindsEachOfItsOrders() throws Exception {
    ship("WEB-1", "1Z9aB");
    ship("WEB-2", "1Z9aB7");
    assertThat(search("1Z9aB")).contains("WEB-1").doesNotContain("WEB-2");
    ship("WEB-3", "1Z9aB");
    assertThat(search("1z9Ab")).contains("WEB-1", "WEB-3").doesNotContain("WEB-2", "Only the");
  }

  @Test
  void externalIdsAreFoundInAnyCase() throws Exception {
    ship("WEB-1001", "1Z");
    shop.engine.catalog().changeOptionExternalId(mug, "Sku-Red").orElseThrow();
    shop.engine
        .coupons()
        .create(NewCoupon.of(Money.of(1), 9).named("Staff").externalId("TenOff"))
        .orElseThrow();
    assertThat(search("web-1001")).contains("WEB-1001");
    assertThat(search("sKU-red")).contains("Sku-Red");
    assertThat(search("tenoff")).contains("TenOff");
  }

  @Test
  void namesAreFoundWithoutAccents() throws Exception {
    shop.customer("José O'Neil", 0);
    shop.engine.catalog().add(NewProduct.named("Café", Money.of(1), 1)).orElseThrow();
    assertThat(search("jose o’neil")).contains("José");
    assertThat(search("cafe")).contains("Café");
    assertThat(shop.page("products?name=cafe")).contains("Café");
  }

  @Test
  void invisibleSpacesAreTrimmed() throws Exception {
    for (int space : new int[] {0xA0, 0x2007, 0x202F, 0x200B, 0x200E, 0x2060, 0x3000, 0xFEFF}) {
      String padding = Character.toString(space);
      String form = shop.page("act?do=option-external-id&id=" + mug);
      shop.submitForm(shop.submitForm(form, "externalId", padding + " S " + space + padding));
      assertThat(sku()).isEqualTo("S " + space);
    }
  }

  @Test
  void skuStoredWithInvisibleSpaceIsFoundAndCorrected() throws Exception {
    shop.engine.catalog().changeOptionExternalId(mug, "SKU-1\u00a0").orElseThrow();
    assertThat(search("SKU-1\u00a0")).contains("Change SKU");
    assertThat(search("SKU-1")).contains("Change SKU");
    shop.submitForm(
        shop.submitForm(shop.page(ConsoleFixture.linkOf(search("SKU-1"), "Change SKU"))));
    assertThat(sku()).isEqualTo("SKU-1");
  }
}

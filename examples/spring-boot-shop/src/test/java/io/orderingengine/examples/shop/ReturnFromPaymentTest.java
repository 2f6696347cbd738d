package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.examples.shop.HttpBrowser.Tab;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the ways in which a provider or a bank's app sends the customer back. */
final class ReturnFromPaymentTest extends StorefrontFixture {
  private final String page = "/store/orders/" + buy(plate);

  @ParameterizedTest
  @ValueSource(
      strings = {"", "/", "?payment_intent=pi_1&redirect_status=succeeded", "?id=x&orderId=7"})
  void guestWithoutHerCookiesIsToldNotToPayAgain(String suffix) {
    Tab elsewhere = shop.newBrowser().get(page + suffix);

    assertThat(elsewhere.text())
        .contains("do not pay or order again", "the browser in which you ordered")
        .doesNotContain("Ada", "Plate");
    assertThat(elsewhere.html()).isEqualTo(shop.newBrowser().get("/store/orders/999999999").html());
    assertThat(browser.get(page + suffix).text()).contains("1 × Plate");
  }

  @Test
  void providersFormLeadsToTheOrderAndStartsNoSession() {
    Map<String, String> result = Map.of("redirectResult", "X6XtfGC3");

    Tab elsewhere = shop.newBrowser().postOnly(page, result);

    assertThat(elsewhere.text()).contains("do not pay or order again");
    assertThat(elsewhere.headers().allValues("Set-Cookie")).isEmpty();
    assertThat(browser.postOnly(page, result).text()).contains("1 × Plate");
    assertThat(browser.postOnly(page + "/cancel", result).status()).isEqualTo(403);
  }
}

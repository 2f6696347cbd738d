package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Test;

final class ChangeItemsTest extends StorefrontFixture {
  private long paidPlate() {
    long order = buy(plate);
    webhook(order);
    return order;
  }

  private Tab quote(long order, String fields) {
    return browser.get("/store/orders/" + order + "/change?" + fields);
  }

  private Tab confirm(Tab quote) {
    return browser.postOnly(quote.path(), quote.hiddenFields());
  }

  @Test
  void guestAddsAnItemFromHerCartAndPaysOnlyForThat() {
    long order = paidPlate();
    add(lastMug, 1);
    Tab quote = quote(order, "units" + lastMug + "=1");
    assertThat(quote.text()).contains("Add 1 × Last mug $9.72", "Difference, with tax $9.72");

    assertThat(twice(() -> confirm(quote)))
        .allMatch(
            tab -> tab.text().contains("Pay $9.72") && !tab.text().contains("Nothing was changed"));

    engine
        .payments()
        .record(OrderId.of(order), PaymentEvent.received("more-" + order, Money.of(9_72)))
        .orElseThrow();
    assertThat(browser.get("/store/orders/" + order).text())
        .contains("This order is confirmed.", "1 × Plate", "1 × Last mug");
    assertThat(browser.get("/store/cart").text()).contains("Nothing yet.");
  }

  @Test
  void customerKeepsHerOrderOrPaysTheChangeWithCredit() {
    long order = paidPlate();
    engine.balances().topUp(find(order).userId(), Money.of(10_00)).orElseThrow();
    assertThat(confirm(quote(order, "units" + plate + "=3")).text())
        .contains("we ship your order as it was")
        .doesNotContain("of store credit");
    assertThat(act(order, "keep").text()).contains("This order is confirmed.");

    confirm(quote(order, "units" + plate + "=2"));
    assertThat(act(order, "points").text()).contains("This order is confirmed.");

    assertThat(confirm(quote(order, "units" + plate + "=1")).text()).contains("Removed: 1 × Plate");
  }

  @Test
  void eachRefusalNamesTheWayOut() {
    long order = paidPlate();
    assertThat(quote(order, "units" + plate + "=0").text()).contains("cancel the order");
    assertThat(quote(order, "units" + plate + "=99").text()).contains("Order fewer.");
    Tab quote = quote(order, "units" + plate + "=2");
    engine.catalog().changePrice(plate, Money.of(9_50)).orElseThrow();
    assertThat(confirm(quote).text()).contains("A price has changed.");
  }

  @Test
  void strangerCannotChangeAnOrder() {
    Tab quote = quote(paidPlate(), "units" + plate + "=2");
    HttpBrowser stranger = shop.newBrowser();

    assertThat(stranger.get(quote.path()).status()).isEqualTo(404);
    assertThat(stranger.post(quote.path(), quote.hiddenFields()).status()).isEqualTo(404);
  }
}

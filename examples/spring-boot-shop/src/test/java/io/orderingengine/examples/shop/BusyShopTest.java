package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.exception.ShopOverloadedException;
import io.orderingengine.exception.StoreException;
import io.orderingengine.exception.StoreTimeoutException;
import io.orderingengine.exception.StoreUnavailableException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests who gets in during a rush, and what the others see. */
@Isolated
final class BusyShopTest extends StorefrontFixture {
  @Test
  void newVisitorWaitsWithoutASessionAndGetsInAfterwards() {
    shop.whileFull(
        () -> {
          List<Tab> tries = Stream.generate(() -> browser.get("/store")).limit(20).toList();
          for (Tab page : tries) {
            assertThat(page.status()).isEqualTo(429);
            assertThat(page.text()).contains("very busy");
            assertThat(page.headers().allValues("Set-Cookie")).isEmpty();
          }
          assertThat(
                  tries.stream().map(page -> page.headers().firstValue("Retry-After")).distinct())
              .hasSizeGreaterThan(1);
        });
    assertThat(browser.get("/store").status()).isEqualTo(200);
  }

  @Test
  void waitingPageRetriesWithoutTheAddressesFragment() {
    shop.whileFull(
        () ->
            assertThat(browser.get("/store?q=plate").headers().firstValue("Refresh").orElseThrow())
                .matches("\\d+; url=\\?q=plate"));
  }

  @Test
  void waitingPageHasTheShopsNameAlsoOverHttp2() {
    var other =
        new RunningShop(
            "--server.http2.enabled=true", "--shop.name=<Tea> & Co", "--shop.currency=usd");
    HttpBrowser visitor = other.newBrowser();
    visitor.get("/store.css"); // switches the connection to HTTP/2

    other.whileFull(
        () -> {
          Tab page = visitor.get("/store");
          assertThat(page.text()).contains("<Tea> & Co We are very busy");
          assertThat(page.headers().map()).doesNotContainKey("Connection");
        });
  }

  @Test
  void admittedVisitorBuysAndReturnsLateFromThePaymentPage() {
    browser.get("/store");
    shop.whileFull(
        () -> {
          assertThat(browser.get("/store?q=plate").status()).isEqualTo(200);
          long order = buy(plate);
          assertThat(act(order, "pay").path()).startsWith("https://provider.example");
          webhook(order);
          browser.expireCookie("admitted");
          assertThat(browser.get("/store/orders/" + order).text()).contains("Thank you");
        });
  }

  @Test
  void ownerOfAnOldCartWaitsButHerFilledFormPasses() {
    add(plate, 1);
    Tab form = browser.get("/store/checkout");
    browser.expireCookie("admitted");
    shop.whileFull(
        () -> {
          assertThat(browser.get("/store/cart").status()).isEqualTo(429);
          assertThat(find(browser.checkOut(form, contact).order()).items()).hasSize(1);
        });
  }

  @Test
  void staffWebhooksAndHealthChecksPass() {
    shop.whileFull(
        () -> {
          assertThat(browser.postOnly("/stripe/webhook", Map.of()).status()).isNotEqualTo(429);
          assertThat(browser.get("/actuator/health").status()).isNotEqualTo(429);
          assertThat(logIn(browser, "staff", RunningShop.STAFF_PASSWORD).path())
              .startsWith("/ordering-engine");
        });
  }

  @Test
  void refusedBuyerGetsHerFilledFormBack() {
    add(plate, 1);
    Tab form = browser.get("/store/checkout");
    var refusal = new ShopOverloadedException("overloaded");
    for (var failure :
        List.of(
            refusal,
            new StoreTimeoutException("slow"),
            new StoreUnavailableException("full", refusal))) {
      shop.checkoutFailures.add(failure);
      form = browser.checkOut(form, contact);
      assertThat(form.html()).contains("very busy", "value=\"12 Mill Road\"");
    }
    assertThat(find(browser.checkOut(form, contact).order()).items()).hasSize(1);
  }

  @Test
  void pageThatTimesOutTriesAgainButAFailedDatabaseIsAnError() {
    add(plate, 1);
    shop.checkoutFailures.add(new StoreTimeoutException("slow"));
    assertThat(browser.get("/store/cart").text()).contains("tries again by itself");
    shop.checkoutFailures.add(new StoreException("damaged"));
    assertThat(browser.get("/store/cart").text()).contains("Something went wrong");
  }
}

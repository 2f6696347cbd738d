package io.orderingengine.examples.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.support.ui.Select;

/** Tests the live sale in Chromium. Screenshots are saved as {@code target/shop-*.png}. */
@Tag("everything")
final class ShopInBrowserTest {
  private static final String RED_MUG = "[aria-label='Add Mug, red']";
  private static final PageRequest NEWEST = PageRequest.newestFirst(10);
  private static final OrderQuery PAID = OrderQuery.all().inState(OrderState.AWAITING_SHIPMENT);

  @AfterAll
  static void quitBrowser() {
    ShopBrowserFixture.quitBrowser();
  }

  private static void awaitMessage(ShopBrowserFixture visit, String message) {
    visit.until(message, () -> visit.find("#message").getText().matches(message));
  }

  private static String basket(ShopBrowserFixture visit) {
    return visit.find("#basket").getText();
  }

  private static String total(ShopBrowserFixture visit) {
    return visit.find("#total").getText();
  }

  private static String newestOrder(ShopBrowserFixture visit) {
    return visit.find("#orders li").getText();
  }

  private static void screenshotOnPhone(ShopBrowserFixture visit, String selector, String name)
      throws IOException {
    visit.emulateScreen(390, "dark");
    visit.browser.executeScript("arguments[0].scrollIntoView()", visit.find(selector));
    visit.screenshot(name);
  }

  private static String barOfRedMugs(ShopBrowserFixture visit) {
    return visit.find("#products .option:nth-of-type(1) .bar i").getDomAttribute("style");
  }

  @Test
  void pageIsUpdatedAfterPurchaseAndSimulatedTraffic() throws IOException {
    try (var visit = new ShopBrowserFixture("/")) {
      visit.until(
          "the shelves are full", () -> visit.find("#products").getText().contains("40 left"));
      visit.click("#claim");
      awaitMessage(visit, "The coupon is yours: .*");
      visit.click(RED_MUG);
      visit.click(RED_MUG);
      visit.until("the coupon counts", () -> total(visit).equals("$23.00"));
      visit.browser.navigate().refresh();
      visit.until("the basket is kept", () -> basket(visit).contains("2 × Mug, red"));
      assertThat(total(visit)).as("the total after a reload").isEqualTo("$23.00");
      visit.click("#pay");
      awaitMessage(
          visit, "Thank you! Order \\d+ is paid: \\$13.00 by card and \\$10.00 in points.");
      visit.until("the mugs are sold", () -> visit.find("#products").getText().contains("38 left"));
      assertThat(barOfRedMugs(visit)).contains("95%");

      visit.browser.navigate().refresh();
      visit.until("the customer is known", () -> newestOrder(visit).contains("$13.00 by card"));
      assertThat(barOfRedMugs(visit)).as("the stock after a reload").contains("95%");

      visit.click("#crowd");
      visit.until(
          "the teapots are sold out", () -> visit.find("#products").getText().contains("sold out"));
      visit.until(
          "the data platform knows", () -> Integer.parseInt(visit.find("#sent").getText()) > 50);

      assertThat(visit.find("#top").getText()).contains("sold");

      NewProduct book = NewProduct.named("E-book", Money.of(9), NewProductOption.UNLIMITED - 3);
      visit.engine().catalog().add(book).orElseThrow();
      visit.until("the book is shown", () -> visit.find("#products").getText().contains("E-book"));
      assertThat(visit.find("#products").getText()).contains("Unlimited");
      assertThat(visit.engine().audit().drifts()).isEmpty();
    }
  }

  @Test
  void priceIncreaseIsShownBeforeCustomerIsCharged() throws IOException {
    try (var visit = new ShopBrowserFixture("/")) {
      visit.click(RED_MUG);
      Catalog catalog = visit.engine().catalog();
      Product mugs = catalog.page(PageRequest.oldestFirst(1)).items().get(0);
      catalog.changePrice(mugs.option("red").id(), Money.of(14_00)).orElseThrow();
      visit.until("the new price is there", () -> total(visit).equals("$16.00\n$18.00"));
      visit.click("#pay");
      awaitMessage(visit, "Prices have changed, and you have paid nothing. .*");
      assertThat(visit.engine().orders().page(PAID, NEWEST).items()).isEmpty();
      assertThat(basket(visit)).contains("$12.00\n$14.00");
      visit.click("#pay");
      awaitMessage(visit, "Thank you! Order \\d+ is paid: \\$8.00 by card and \\$10.00 in points.");

      visit.click("[aria-label='Add Mug, blue']");
      catalog.changePrice(mugs.option("blue").id(), Money.of(14_00)).orElseThrow();
      visit.until("the next price is there", () -> total(visit).equals("$16.00\n$18.00"));
      visit.click("#pay");
      awaitMessage(visit, "Prices have changed, .*");
      screenshotOnPhone(visit, "#basket", "shop-new-price");
    }
  }

  @Test
  void orderIsNotDuplicatedWhenPageIsReloadedAfterLostResponse() {
    try (var visit = new ShopBrowserFixture("/")) {
      visit.click(RED_MUG);
      visit.browser.executeScript(
          """
          const send = fetch;
          fetch = (path, request) =>
              send(path, request).then(answer => request.body ? new Promise(() => {}) : answer);
          """);
      visit.click("#pay");
      visit.until("it is paid", () -> visit.find("#orders").getText().contains("Paid"));
      visit.browser.navigate().refresh();
      awaitMessage(visit, "Thank you! .*");
      assertThat(visit.engine().orders().page(PAID, NEWEST).items()).hasSize(1);
      visit.until("the basket is empty", () -> basket(visit).equals("Nothing yet."));
    }
  }

  @Test
  void orderListShowsItemsAndCancellationReasons() throws IOException {
    try (var visit = new ShopBrowserFixture("/")) {
      Orders orders = visit.engine().orders();
      visit.click(RED_MUG);
      visit.click("#pay");
      visit.until("it is there", () -> newestOrder(visit).contains("1 × Acme Mug, red"));
      assertThat(newestOrder(visit)).contains("$16.00", "Paid $6.00 by card and $10.00 in points.");
      visit.click("#orders button");
      visit.until(
          "it is cancelled", () -> newestOrder(visit).contains("You cancelled this order."));

      visit.click(RED_MUG);
      new Select(visit.find("#card")).selectByValue("0002");
      visit.click("#pay");
      visit.until("it is declined", () -> newestOrder(visit).contains("Not paid yet."));
      visit.until("the basket is empty", () -> basket(visit).equals("Nothing yet."));
      visit.click("#orders button");
      visit.until(
          "another card has paid it", () -> newestOrder(visit).contains("Paid $6.00 by card"));

      OrderQuery cancelled = OrderQuery.all().inState(OrderState.CANCELLED);
      Order first = orders.page(cancelled, PageRequest.oldestFirst(1)).items().get(0);
      Checkout cart = Checkout.by(first.userId()).item(first.items().get(0).optionId(), 3);
      orders.place(cart.payWithin(Duration.ofMillis(1))).orElseThrow();
      visit.until(
          "it has expired",
          () -> {
            visit.engine().maintenance().runOnce(MaintenanceTask.EXPIRY);
            return newestOrder(visit).contains("it was not paid in time. You paid nothing.");
          });

      Order paid = orders.place(cart).orElseThrow();
      PaymentEvent received = PaymentEvent.received("transfer-1", paid.toPay());
      visit.engine().payments().record(paid.id(), received).orElseThrow();
      orders.cancel(paid.id()).orElseThrow();
      visit.until(
          "the shop has cancelled it",
          () -> newestOrder(visit).contains("The shop cancelled this order. You get back $36.00"));
      screenshotOnPhone(visit, "#orders", "shop-orders");
    }
  }

  @Test
  void pageShowsRefundsAndHidesItemsNotForSale() throws IOException {
    try (var visit = new ShopBrowserFixture("/")) {
      OrderingEngine engine = visit.engine();
      engine.maintenance().start().close(); // stops maintenance, so the refund stays pending
      visit.click(RED_MUG);
      visit.click("#pay");
      awaitMessage(visit, "Thank you! .*");
      Order order = engine.orders().page(OrderQuery.all(), NEWEST).items().get(0);
      engine.orders().ship(order.id()).orElseThrow();
      engine.orders().refundGoodwill(order.id(), Money.of(4_00)).orElseThrow();
      visit.until(
          "the refund is shown", () -> newestOrder(visit).contains("To be refunded: $4.00."));
      assertThat(newestOrder(visit)).contains("Shipped.").doesNotContain("Cancel", "Refunded");
      screenshotOnPhone(visit, "#orders", "shop-refund");
      assertThat(engine.maintenance().runOnce().orElseThrow().sentRefunds()).isEqualTo(1);
      visit.until("the refund is sent", () -> newestOrder(visit).contains("Refunded: $4.00."));
      assertThat(newestOrder(visit)).doesNotContain("To be refunded");

      visit.emulateScreen(1280, "light");
      visit.click(RED_MUG);
      List<Product> products = engine.catalog().page(PageRequest.oldestFirst(2)).items();
      engine.catalog().setForSale(products.get(1).onlyOption().id(), false).orElseThrow();
      engine.catalog().setForSale(products.get(0).option("red").id(), false).orElseThrow();
      awaitMessage(visit, "No longer for sale, and removed from your basket: Mug, red.");
      assertThat(basket(visit)).isEqualTo("Nothing yet.");
      assertThat(visit.find("#products").getText())
          .contains("blue")
          .doesNotContain("red", "Teapot");
      visit.screenshot("shop-off-sale");
    }
  }

  @Test
  void pageFitsPhoneAndDesktopWithLongProductNames() throws IOException {
    try (var visit = new ShopBrowserFixture("/")) {
      NewProduct longest =
          NewProduct.of("Acme", "Donaudampfschifffahrtskapitänsmützenständer, <i>foldable</i>")
              .option("hand-polished cherry wood with brass fittings", Money.of(1_234_567_00), 3);
      ProductOption rack = visit.engine().catalog().add(longest).orElseThrow().onlyOption();
      visit.until(
          "the new product is there", () -> visit.find("#products").getText().contains("brass"));
      visit.click("#claim");
      visit.click("article:last-child button");
      visit.click("#pay");
      visit.until("it is ordered", () -> newestOrder(visit).contains("<i>foldable</i>"));
      visit.click(RED_MUG);
      visit.click("article:last-child button");
      visit.engine().catalog().changePrice(rack.id(), Money.of(2_345_678_00)).orElseThrow();
      visit.until("the new price is there", () -> total(visit).contains("$2,345,694.00"));
      for (int width : new int[] {390, 1280}) {
        for (String colors : new String[] {"light", "dark"}) {
          visit.emulateScreen(width, colors);
          assertThat(
                  visit.browser.executeScript(
                      "return document.documentElement.scrollWidth <= innerWidth"))
              .as("everything fits into " + width)
              .isEqualTo(true);
          visit.screenshot("shop-" + width + "-" + colors);
        }
      }
      visit.emulateScreen(390, "light");
      assertThat(visit.find("#products").getLocation().y)
          .as("products come first")
          .isLessThan(visit.find("#basket").getLocation().y);
    }
  }
}

package io.orderingengine.examples.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.examples.shop.storefront.Amounts;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.Transfer;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.openqa.selenium.By;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.support.ui.Select;

/**
 * Walks through the storefront in Chromium. With {@code -Dscreenshots=true}, it saves each page as
 * {@code target/store-*.png}.
 */
@Tag("everything")
final class StorefrontInBrowserTest {
  private static final Map<String, String> ADDRESS =
      Map.of(
          "email",
          "ada@example.org",
          "name",
          "Ada Example",
          "street",
          "12 Mill Road",
          "postcode",
          "97201",
          "city",
          "Portland",
          "country",
          "United States");

  private ShopBrowserFixture visit;

  @BeforeEach
  void open(TestInfo test) {
    visit =
        test.getTags().contains("won")
            ? new ShopBrowserFixture(
                "/store?q=celadon",
                "--shop.name=Green Leaf Tea and Fine Porcelain Company",
                "--shop.currency=KRW",
                "--shop.delivery=3000",
                "--shop.tax-percent=10")
            : new ShopBrowserFixture("/");
  }

  @AfterEach
  void close() {
    if (visit != null) {
      visit.close();
    }
    ShopBrowserFixture.quitBrowser();
  }

  @Test
  void guestBuysCorrectsAndCancelsAndCustomerSeesCreditNote() throws IOException {
    visit.bean(DemoOrders.class).place();
    visit.browser.executeScript("document.querySelector('#to-store').hash = 'products'");
    visit.whileFull(() -> click("#to-store", "We are very busy"));
    look("busy");
    visit.until("the page has tried again", () -> visit.find("#products").isDisplayed());
    look("products");
    click("[rel=next]", "Page 2 of 3");
    visit.find("[name=q]").sendKeys("t-shirt");
    new Select(visit.find("[name=sort]")).selectByValue("LOWEST_PRICE");
    click(".search button", "Page 1 of 1");
    click("#products a", "POCKET-T-SHIRT-XL");
    visit.click(".size:last-child");
    look("product");

    click("#add", "Pocket T-shirt, XL");
    visit.find("[name=code]").sendKeys("WELCOME");
    visit.click("#to-checkout");
    visit.browser.switchTo().alert().dismiss(); // the code is not applied yet
    click("#apply", "$22.68");
    look("cart");
    click("#to-checkout", "Delivery address");
    ADDRESS.forEach((name, text) -> visit.find("main [name=" + name + "]").sendKeys(text));
    look("checkout");
    click("#place", "Pay $22.68");
    look("unpaid");
    String secondClick =
        "return arguments[0].dispatchEvent(new MouseEvent('click', {detail: 2, bubbles: true, cancelable: true}))";
    assertThat(visit.browser.executeScript(secondClick, visit.find("#pay"))).isEqualTo(false);
    visit.browser.navigate().back();
    visit.until("the cached page is reloaded", () -> key().startsWith("after-"));
    visit.find("[name=street]").sendKeys(" West");
    click("#place", "12 Mill Road West, 97201");

    String firstTab = visit.browser.getWindowHandle();
    String firstOrder = visit.browser.getCurrentUrl();
    visit.browser.switchTo().newWindow(WindowType.TAB).get(firstOrder);
    String secondTab = visit.browser.getWindowHandle();
    visit.browser.switchTo().window(firstTab).navigate().back();
    visit.until(
        "the page is reloaded", () -> firstOrder.endsWith(key().replaceAll("after-|/.*", "")));
    click("h2 a[href='/store/cart']", "Your cart");
    click("[aria-label^='One more']", "$46.44");
    click("#to-checkout", "Delivery address");
    click("#place", "Pay $46.44");
    visit.browser.switchTo().window(secondTab);
    click("#pay", "You changed this order.");
    visit.browser.close();
    visit.browser.switchTo().window(firstTab);

    click("#pay", "Pay by card");
    look("payment");
    click("#decline", "Your card was declined.");
    doubleClick("#card", "Thank you!");
    visit.click("summary");
    visit.find("[name=street]").sendKeys(", Flat 2");
    look("order");
    click("#save", "12 Mill Road West, Flat 2, 97201");
    assertThat(visit.find("#confirm-cancel").isDisplayed()).isFalse();
    click("#cancel", "You cannot undo this.");
    look("cancel");
    doubleClick("#confirm-cancel", "Credit note");
    assertThat(visit.browser.findElements(By.id("message"))).isEmpty();
    assertThat(visit.browser.findElements(By.className("credit-note")))
        .singleElement()
        .satisfies(note -> assertThat(note.getText()).contains("$46.44", "$3.44 tax"));

    click(".brand", "Page 1 of 3");
    click("#products a", "Add to cart");
    click("#add", "Canvas bag, M");
    click(".account", "no passwords");
    visit.find("input[name=name]").sendKeys("Ada");
    look("login");
    doubleClick("#log-in", "1 × Acme Canvas bag, M");
    look("customer-checkout");
    click("#place", "We hold your items");
    click("#pay", "Pay by card");
    click("#debit", "Your payment is under way");
    look("debit");
    assertThat(visit.find("#to-cart").getText()).isEqualTo("Cart");
    click("header a[href='/store/orders']", "Details and credit note");
    look("orders");
    click("article:last-of-type a", "Includes $2.06 tax.");
    await("Tracking number 1Z999AA10123456784");
    look("credit-note");
    click("#log-out", "Log in");
    visit.browser.navigate().back();
    await("do not pay or order again");
    look("order-elsewhere");
    assertThat(visit.engine().audit().drifts()).isEmpty();
  }

  @Test
  void guestChangesHerSizeAndPaysTheDifference() throws IOException {
    visit.browser.get(visit.browser.getCurrentUrl().replaceFirst("/[^/]*$", "/store?q=pocket"));
    click("#products a", "POCKET-T-SHIRT-XL");
    visit.click(".size:last-child");
    click("#add", "Pocket T-shirt, XL");
    click("#to-checkout", "Delivery address");
    ADDRESS.forEach((name, text) -> visit.find("main [name=" + name + "]").sendKeys(text));
    click("#place", "We hold your items");
    payByCard();

    click("#change-items", "Show the difference");
    visit.browser.executeScript(
        "document.querySelectorAll('.units input').forEach((field, i) => field.value = i == 0 ? 2 : 0)");
    click("#show-difference", "Remove 1 × Acme Pocket T-shirt, XL");
    look("change");
    click("#confirm-change", "we ship your order as it was");
    look("change-unpaid");
    payByCard();

    await("Removed: 1 × Acme Pocket T-shirt, XL");
    look("changed");
  }

  @Test
  void guestCombinesTwoCodesAndRemovesOne() throws IOException {
    visit.browser.get(visit.browser.getCurrentUrl().replaceFirst("/[^/]*$", "/store?q=pocket"));
    click("#products a", "POCKET-T-SHIRT-XL");
    visit.click(".size:last-child");
    click("#add", "Pocket T-shirt, XL");
    visit.find("[name=code]").sendKeys("welcome");
    click("#apply", "Code WELCOME");
    visit.find("[name=code]").sendKeys("school");
    click("#apply", "Your code is for other products.");
    look("code-problem");

    visit.browser.get(visit.browser.getCurrentUrl().replaceFirst("/cart$", "?q=pencils"));
    click("#products a", "Pencils");
    click("#add", "−$1.00");
    await("−$5.00");
    look("two-codes");
    visit.click("[aria-label='Remove SCHOOL']");
    visit.until(
        "one code is left", () -> visit.browser.findElements(By.cssSelector(".code")).size() == 1);
  }

  private void payByCard() {
    visit.click("#pay");
    visit.until(
        "the provider's page is open",
        () -> visit.browser.getCurrentUrl().contains("/demo/payments/"));
    click("#card", "This order is confirmed.");
  }

  /** Maintenance runs in the background, and closes the payment page that she has left. */
  @Test
  void customerBuysAndPaysAfterCorrectionAndSeesWhichRefundHasLeft() throws IOException {
    Payments payments = visit.engine().payments();
    click("#to-store", "Page 1 of");
    OrderId order = orderFirstProduct();
    String page = visit.browser.getCurrentUrl();
    Money price = visit.engine().orders().find(order).orElseThrow().toPay();
    String rest = visit.bean(Amounts.class).format(price.minus(Money.of(5_00)));
    click("#pay", "Pay by card");
    payments.recordTransfer(order, "bank-1", price).orElseThrow();
    visit.until("her payment is closed", () -> payments.openPayments(order).isEmpty());
    payments.correctPayment(order, Transfer.paymentIdOf("bank-1"), Money.of(5_00)).orElseThrow();

    click(".brand", "Page 1 of");
    assertThat(orderFirstProduct()).isNotEqualTo(order);
    visit.browser.get(page);
    assertThat(text("#payment")).contains("by mistake", "Received $5.00 Amount due " + rest);
    look("corrected");
    click("#pay", "Pay by card");
    click("#card", "This order is confirmed.");
    look("paid-after-correction");
    visit.engine().orders().hold(order, "review").orElseThrow();
    visit.browser.navigate().refresh();
    assertThat(text("main")).contains("On hold", "It is on hold for now");
    look("on-hold");

    click("#cancel", "You cannot undo this.");
    click("#confirm-cancel", "To be refunded");
    visit.engine().maintenance().runOnce().orElseThrow(); // spares the wait for the next minute
    visit.until("her card is refunded", () -> payments.pendingRefunds(order).size() == 1);
    visit.browser.navigate().refresh();
    assertThat(text("#refunded")).contains("bank account " + rest);
    assertThat(text("#to-be-refunded")).contains("bank account $5.00");
    look("to-be-refunded");

    payments.recordManualRefund(payments.pendingRefunds(order).get(0).id()).orElseThrow();
    visit.browser.navigate().refresh();
    assertThat(text("#refunded")).contains(visit.bean(Amounts.class).format(price));
    assertThat(text("main")).doesNotContain("To be refunded");
    assertThat(visit.engine().audit().drifts()).isEmpty();
  }

  private OrderId orderFirstProduct() {
    click("#products a", "Add to cart");
    click("#add", "Your cart");
    click("#to-checkout", "Delivery address");
    if (visit.find("main [name=email]").getDomProperty("value").isEmpty()) {
      ADDRESS.forEach((name, text) -> visit.find("main [name=" + name + "]").sendKeys(text));
    }
    click("#place", "We hold your items");
    return OrderId.of(visit.browser.getCurrentUrl().replaceAll(".*/", ""));
  }

  private String text(String selector) {
    return visit.find(selector).getText().replaceAll("\\s+", " ");
  }

  @Test
  @Tag("won")
  void longNamesAndLargeAmountsFit() throws IOException {
    String name = "Celadon Teezeremoniegeschirraufbewahrungsschrank with twelve cups";
    visit.engine().catalog().add(NewProduct.named(name, Money.of(128_500_000), 3)).orElseThrow();
    visit.browser.navigate().refresh();
    look("won-products");
    click("#products a", "Add to cart");
    look("won-product");
    click("#add", "Your cart");
    look("won-cart");
    click("#to-checkout", "Delivery address");
    visit
        .browser
        .findElements(By.cssSelector("label input"))
        .forEach(field -> field.sendKeys("ada@example.org"));
    new Select(visit.find("[name=country]")).selectByValue("South Korea");
    look("won-checkout");
    click("#place", "Pay ₩141,353,300");
    look("won-order");
    click("header a[href='/store/orders']", "Payment and details");
    look("won-orders");
  }

  private void click(String selector, String expected) {
    visit.click(selector);
    await(expected);
  }

  /** Clicks again after the server has the first request, but before its response has arrived. */
  private void doubleClick(String selector, String expected) {
    setLatency(1_000);
    visit.browser.executeScript(
        "const button = arguments[0]; button.click(); setTimeout(() => button.click(), 500)",
        visit.find(selector));
    await(expected);
    setLatency(0);
  }

  private void setLatency(int millis) {
    visit.browser.executeCdpCommand("Network.enable", Map.of());
    visit.browser.executeCdpCommand(
        "Network.emulateNetworkConditions",
        Map.of(
            "offline", false, "latency", millis, "downloadThroughput", -1, "uploadThroughput", -1));
  }

  private String key() {
    return visit.find("[name=key]").getDomAttribute("value");
  }

  private void await(String text) {
    visit.until(text, () -> visit.find("body").getText().contains(text));
  }

  /** Checks that the page fits a phone and a desktop. */
  private void look(String page) throws IOException {
    for (int width : new int[] {375, 1280}) {
      visit.emulateScreen(width, "light");
      String fits = "return document.documentElement.scrollWidth <= " + width;
      assertThat(visit.browser.executeScript(fits)).as(page + " fits " + width).isEqualTo(true);
      if (Boolean.getBoolean("screenshots")) {
        visit.screenshotWholePage("store-" + page + "-" + width);
      }
    }
  }

  @Test
  void preOrderSaysThatItShipsLaterUntilItArrives() throws IOException {
    click("#to-store", "Page 1 of");
    visit.find("[name=q]").sendKeys("signed");
    click(".search button", "Page 1 of 1");
    click("#products a", "Ships later");
    look("pre-order-product");
    click("#add", "This item ships later");
    look("pre-order-cart");
    click("#to-checkout", "Delivery address");
    assertThat(visit.find("main").getText()).contains("This item ships later");
    ADDRESS.forEach((name, text) -> visit.find("main [name=" + name + "]").sendKeys(text));
    look("pre-order-checkout");
    click("#place", "We hold your items");
    assertThat(visit.find("main").getText()).contains("This item ships later");
    look("pre-order");

    Catalog catalog = visit.bean(OrderingEngine.class).catalog();
    ProductOptionId poster =
        catalog.findOptionByExternalId("SIGNED-POSTER-50-X-70").orElseThrow().id();
    catalog.adjustStock(poster, 1).orElseThrow();
    visit.browser.navigate().refresh();
    assertThat(visit.find("main").getText())
        .contains("Signed poster")
        .doesNotContain("ships later");
  }
}

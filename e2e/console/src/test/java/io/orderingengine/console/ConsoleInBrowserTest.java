package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/**
 * Tests the console's pages in Chromium, with keyboard navigation and at phone width. Takes 25
 * seconds, because the charts use ten-second intervals. Screenshots are saved as {@code
 * target/console-*.png}.
 */
@Tag("everything")
final class ConsoleInBrowserTest {
  private static final String NAME =
      "<b>Maximiliane</b>-Charlotte von und zu Hohenstein-Waldburg-Oberlahnstein";

  private static Checkout cart(ConsoleVisit visit) {
    NewUser rich = NewUser.named(NAME).openingBalance(Money.of(1_000_000));
    UserId customer = visit.engine().users().register(rich).orElseThrow().id();
    ProductOptionId option =
        visit
            .engine()
            .catalog()
            .page(PageRequest.oldestFirst(1))
            .items()
            .get(0)
            .options()
            .get(0)
            .id();
    return Checkout.by(customer).item(option, 1);
  }

  /** Returns an order that was paid with points and a card, partly refunded, and then cancelled. */
  private static Order cancelled(ConsoleVisit visit) {
    Orders orders = visit.engine().orders();
    Checkout cart = cart(visit);
    ProductOptionId option = cart.items().get(0).optionId();
    cart =
        cart.addCharge(option, Money.of(1_280)).addFee(Money.of(3_000)).fromBalance(Money.of(500));
    Order order = orders.place(cart).orElseThrow();
    PaymentEvent received = PaymentEvent.received("ch_" + "3PqT".repeat(12), order.toPay());
    visit.engine().payments().record(order.id(), received).orElseThrow();
    orders.refundGoodwill(order.id(), Money.of(3_000)).orElseThrow();
    return orders.cancel(order.id()).orElseThrow();
  }

  private static void sellUntil(
      ConsoleVisit visit, Checkout cart, String what, BooleanSupplier condition) {
    visit.until(
        what,
        () -> {
          visit.engine().orders().checkout(cart).orElseThrow();
          return condition.getAsBoolean();
        });
  }

  private static void assertFits(ConsoleVisit visit, int width) {
    assertThat(visit.evaluate("document.documentElement.scrollWidth <= " + width))
        .as("%s fits", visit.browser.getCurrentUrl())
        .isTrue();
  }

  @Test
  void everyPageFitsDesktopAndPhoneInBothLanguages() throws IOException {
    try (var visit = new ConsoleVisit("/ordering-engine")) {
      Order paid = visit.engine().orders().checkout(cart(visit)).orElseThrow();
      visit.engine().orders().refundGoodwill(paid.id(), Money.of(100)).orElseThrow();
      ProductOptionId option = paid.items().get(0).optionId();
      Map<String, String> pages =
          new HashMap<>(
              Map.of(
                  "overview",
                  "",
                  "orders",
                  "orders?option=" + option,
                  "order",
                  "find?of=order&q=" + cancelled(visit).id(),
                  "customer",
                  "find?of=customer&q=" + paid.userId(),
                  "option",
                  "find?of=option&q=" + option,
                  "refunds",
                  "repayments",
                  "refund",
                  "act?do=refund&id=" + paid.id(),
                  "bulk",
                  "act?do=cancel-orders&option=" + option,
                  "price",
                  "act?do=price&price=1200&id=" + option,
                  "audit",
                  "audit"));
      Stream.of("reports", "products", "coupons", "shortages", "engine")
          .forEach(page -> pages.put(page, page));
      visit.browser.executeCdpCommand("Network.enable", Map.of());
      for (String variant : List.of("en-1280", "en-390", "ko-390")) {
        int width = Integer.parseInt(variant.substring(3));
        visit.browser.executeCdpCommand(
            "Network.setExtraHTTPHeaders",
            Map.of("headers", Map.of("Accept-Language", variant.substring(0, 2))));
        visit.emulateScreen(width, "light");
        for (Map.Entry<String, String> page : pages.entrySet()) {
          visit.open("/ordering-engine/" + page.getValue());
          assertFits(visit, width);
          visit.screenshot("console-" + page.getKey() + "-" + variant);
        }
      }
    }
  }

  @Test
  void keyboardNavigationSurvivesPageRefresh() throws IOException {
    try (var visit = new ConsoleVisit("/ordering-engine")) {
      Order order = visit.engine().orders().checkout(cart(visit)).orElseThrow();
      ShopFixtures shop = ShopFixtures.over(visit.engine());
      Checkout traffic =
          Checkout.by(shop.user("Bob", 1_000_000).id())
              .item(shop.product("Pin", 1, 1_000_000).id(), 1);
      visit.browser.executeScript(
          "const link = document.querySelector('main a[href=audit]'); link.focus(); link.isOld = true");
      sellUntil(
          visit,
          traffic,
          "the page has refreshed",
          () -> visit.evaluate("!document.activeElement.isOld"));
      assertThat(visit.evaluate("document.activeElement.matches('main a[href=audit]')"))
          .as("the focus survives a refresh")
          .isTrue();
      visit.navigate(() -> visit.find("nav [href$='/engine']").sendKeys(Keys.ENTER));
      sellUntil(
          visit,
          traffic,
          "the page shows the orders",
          () -> !visit.find("figure b").getText().equals("0"));
      visit.screenshot("console-engine");

      visit.find("[type=search]").sendKeys("" + order.id(), Keys.ENTER);
      visit.awaitText("To ship");
      visit.find("dd a").sendKeys(Keys.ENTER);
      visit.awaitText("Balance history");
      assertThat(visit.text()).contains(NAME);

      visit.navigate(() -> visit.find("nav [href$=audit]").sendKeys(Keys.ENTER));
      visit.browser.executeScript(
          "const button = document.querySelector('main button'); button.focus(); button.isOld = true");
      visit.until(
          "the page has refreshed",
          () -> visit.evaluate("!document.querySelector('main button').isOld"));
      visit.browser.switchTo().activeElement().sendKeys(Keys.ENTER);
      visit.awaitText("rows are consistent");
      assertThat(visit.browser.manage().logs().get("browser").getAll()).isEmpty();
    }
  }
}

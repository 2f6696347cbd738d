package io.orderingengine.examples.shop.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.net.URI;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WindowType;

/** Tests the console behind the shop's login, with its sessions and CSRF tokens. */
@Tag("everything")
final class StaffLoginInBrowserTest {
  @AfterAll
  static void quitBrowser() {
    ShopBrowserFixture.quitBrowser();
  }

  private static void logIn(ShopBrowserFixture visit) {
    visit.until("the login is shown", () -> visit.find("#log-in").isDisplayed());
    visit.find("[name=name]").sendKeys(DemoLogin.STAFF);
    visit.find("[name=password]").sendKeys(visit.bean(DemoLogin.class).staffPassword());
    visit.click("#log-in");
    visit.until("she is in the console", () -> visit.find("body[data-zone]").isDisplayed());
  }

  @Test
  void clerkWhoLogsOutInAnotherTabKeepsHerNumbers() throws IOException {
    try (var visit =
        new ShopBrowserFixture(
            "/ordering-engine/packing-slips", "--spring.datasource.url=jdbc:h2:mem:staff")) {
      OrderingEngine engine = visit.engine();
      NewProduct mug = NewProduct.named("Mug", Money.of(9_00), 5);
      Checkout cart =
          Checkout.by(DemoLogin.customer(engine, "Ada").id())
              .item(engine.catalog().add(mug).orElseThrow().onlyOption().id(), 1);
      OrderId order = engine.orders().checkout(cart).orElseThrow().id();
      logIn(visit);
      String address = String.valueOf(visit.browser.getCurrentUrl());
      assertThat(address).contains("/packing-slips");
      visit.find("[name=tracking-" + order + "]").sendKeys("1Z-1");
      String slips = visit.browser.getWindowHandle();

      visit
          .browser
          .switchTo()
          .newWindow(WindowType.TAB)
          .get(URI.create(address).resolve("orders").toString());
      visit.click("header [form=log-out]");
      visit.until("she is logged out", () -> visit.find("#log-in").isDisplayed());
      visit.browser.close();
      visit.browser.switchTo().window(slips);
      visit.click("main button.primary");
      visit.until(
          "she is told",
          () -> visit.find("main [role=alert]").getText().startsWith("Nothing was shipped"));
      visit.screenshot("staff-logged-out");

      visit.click("main [role=alert] a");
      visit.until("a tab opens", () -> visit.browser.getWindowHandles().size() == 2);
      visit.browser.getWindowHandles().stream()
          .filter(tab -> !tab.equals(slips))
          .forEach(visit.browser.switchTo()::window);
      logIn(visit);
      visit.browser.close();
      visit.browser.switchTo().window(slips);
      visit.click("main button.primary");
      visit.until(
          "it has shipped", () -> !engine.orders().searchByShipmentReference("1Z-1", 1).isEmpty());
    }
  }
}

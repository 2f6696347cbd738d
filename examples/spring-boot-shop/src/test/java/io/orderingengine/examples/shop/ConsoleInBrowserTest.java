package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;

/**
 * Looks after an open shop in Chromium, by keyboard and on a phone. Takes 25 seconds, because the
 * charts show parts of ten seconds. The pictures are in {@code target/console-*.png}.
 */
@Tag("everything")
final class ConsoleInBrowserTest {
  private static final String NAME =
      "<b>Maximiliane</b>-Charlotte von und zu Hohenstein-Waldburg-Oberlahnstein";

  private static Checkout cart(ShopVisit visit) {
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

  /** An order that was paid with points and a card, and cancelled. */
  private static Order cancelled(ShopVisit visit) {
    Orders orders = visit.engine().orders();
    Checkout cart = cart(visit);
    ProductOptionId option = cart.items().get(0).optionId();
    cart =
        cart.addCharge(option, Money.of(1_280)).addFee(Money.of(3_000)).fromBalance(Money.of(500));
    Order order = orders.place(cart).orElseThrow();
    PaymentEvent received = PaymentEvent.received("ch_" + "3PqT".repeat(12), order.toPay());
    visit.engine().payments().record(order.id(), received).orElseThrow();
    orders.refund(order.id(), Money.of(3_000)).orElseThrow();
    return orders.cancel(order.id()).orElseThrow();
  }

  private static void assertFits(ShopVisit visit) {
    assertThat(
            visit.browser.executeScript(
                "return document.documentElement.scrollWidth <= innerWidth"))
        .as("everything fits")
        .isEqualTo(true);
  }

  @Test
  void anOperatorReturnsMoney() throws IOException {
    try (var visit = new ShopVisit("/ordering-engine")) {
      Order order = cancelled(visit);
      visit.find("[type=search]").sendKeys("" + order.id(), Keys.ENTER);
      visit.until("the order is found", () -> visit.find("main").getText().contains("not all"));
      assertFits(visit);
      visit.photograph("console-cancelled");
      visit.find("nav a:nth-child(4)").sendKeys(Keys.ENTER);
      visit.until("the list is there", () -> visit.find("main .act").isDisplayed());
      assertFits(visit);
      visit.photograph("console-repayments");
      visit.browser.manage().window().setSize(new Dimension(500, 900));
      assertFits(visit);
      visit.photograph("console-repayments-phone");
      for (int left = 1; left >= 0; left--) {
        int rows = left;
        visit.find("main summary.act").sendKeys(Keys.ENTER);
        visit.until("it asks once", () -> visit.find("main button").isDisplayed());
        assertFits(visit);
        visit.photograph("console-question-phone");
        visit.find("main button").sendKeys(Keys.ENTER);
        visit.until("it is done", () -> visit.find("main").getText().startsWith("Actions"));
        visit.find("nav a:nth-child(4)").sendKeys(Keys.ENTER);
        visit.until(
            "it counts as returned",
            () -> visit.browser.findElements(By.cssSelector("main td:last-child")).size() == rows);
      }
      visit.find("[type=search]").sendKeys("" + order.id(), Keys.ENTER);
      visit.until("the order is found", () -> visit.find("main").getText().contains("REFUNDED"));
      assertThat(visit.find("main").getText()).doesNotContain("not all");
      assertFits(visit);
      visit.photograph("console-cancelled-phone");
    }
  }

  @Test
  void anOperatorLooksAfterTheShop() throws IOException {
    try (var visit = new ShopVisit("/ordering-engine")) {
      Order order = visit.engine().orders().checkout(cart(visit)).orElseThrow();
      visit.letIn(100);
      visit.until("the page shows the orders", () -> !visit.find("figure b").getText().equals("0"));
      visit.photograph("console-now");

      visit.find("[type=search]").sendKeys("" + order.id(), Keys.ENTER);
      visit.until("the order is found", () -> visit.find("main").getText().contains("PAID"));
      visit.photograph("console-order");
      visit.find("dd a").sendKeys(Keys.ENTER);
      visit.until("the customer is found", () -> visit.find("main").getText().contains(NAME));
      visit.browser.manage().window().setSize(new Dimension(500, 900));
      assertFits(visit);
      visit.photograph("console-customer");

      visit.find("nav a:nth-child(5)").sendKeys(Keys.ENTER);
      visit.until("the audit can begin", () -> visit.find("main button").isDisplayed());
      visit.find("main button").sendKeys(Keys.ENTER);
      visit.until("the rows add up", () -> visit.find("main").getText().contains("add up"));
      assertThat(visit.browser.manage().logs().get("browser").getAll()).isEmpty();
    }
  }
}

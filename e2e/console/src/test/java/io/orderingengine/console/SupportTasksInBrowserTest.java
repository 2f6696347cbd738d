package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chromium.ChromiumNetworkConditions;

/**
 * Settles customers' requests in Chromium, 375 pixels wide, each with a double click and a second
 * tab.
 */
@Tag("everything")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class SupportTasksInBrowserTest {
  private ConsoleVisit visit;
  private OrderingEngine engine;
  private String firstTab;
  private String secondTab;

  @BeforeAll
  void start() {
    visit =
        new ConsoleVisit(
            "/ordering-engine/actions",
            List.of(
                "--spring.datasource.url=jdbc:h2:mem:support",
                "--ordering-engine.console-credit-limit=5000"));
    engine = visit.engine();
    secondTab = visit.browser.getWindowHandle();
    firstTab = visit.browser.switchTo().newWindow(WindowType.TAB).getWindowHandle();
    visit.emulateScreen(375, "light");
    var network = new ChromiumNetworkConditions();
    network.setLatency(Duration.ofMillis(60)); // keeps the form open for the second click
    visit.browser.setNetworkConditions(network);
  }

  @AfterAll
  void stop() {
    if (visit != null) {
      visit.close();
    }
  }

  /** Creates an invoice for two shirts at $50, of which the given cents are paid. */
  private Order order(long paid) {
    NewProduct shirt =
        NewProduct.named("Shirt").option("S", Money.of(5_000), 10).option("M", Money.of(5_000), 4);
    ProductOptionId small = engine.catalog().add(shirt).orElseThrow().options().get(0).id();
    UserId ada = engine.users().register(NewUser.named("Ada")).orElseThrow().id();
    OrderId id = engine.orders().place(Checkout.by(ada).item(small, 2)).orElseThrow().id();
    engine.orders().acceptUnpaid(id).orElseThrow();
    return engine
        .payments()
        .record(id, PaymentEvent.received("bank-" + id, Money.of(paid)))
        .orElseThrow();
  }

  private Order shipped(long paid) {
    return engine.orders().ship(order(paid).id()).orElseThrow();
  }

  private long balance(Order order) {
    return engine.balances().find(order.userId()).orElseThrow().amount().amount();
  }

  private void choose(String field, int index) {
    visit.click("select[name^=" + field + "] :nth-child(" + (index + 1) + ")");
  }

  /** Fills in an action in two tabs, double-clicks in one, and then submits the other. */
  private void settle(Object id, String action, Runnable fill, String result) throws IOException {
    for (String tab : List.of(secondTab, firstTab)) {
      visit.browser.switchTo().window(tab);
      visit.until(
          "the page loads within the console's time limit",
          () -> {
            visit.open("/ordering-engine/find?q=" + id);
            return visit.evaluate(
                "document.querySelector('main').textContent.includes('" + action + "')");
          });
      visit.follow(action);
      visit.fill("note", "ticket 7");
      fill.run();
    }
    assertThat(visit.evaluate("document.documentElement.scrollWidth <= 375")).isTrue();
    visit.browser.executeScript("document.querySelector('main section').scrollIntoView()");
    visit.screenshot("support-" + action.replace(' ', '-'));
    visit.navigate(
        () ->
            visit.browser.executeScript(
                "const button = document.querySelector('button.primary');"
                    + " button.click(); setTimeout(() => button.click(), 30)"));
    assertThat(visit.text()).contains(result, "ticket 7");

    visit.browser.switchTo().window(secondTab);
    visit.follow(action);
    assertThat(visit.text()).contains("This form is out of date");
  }

  @Test
  void anotherSize() throws IOException {
    Order order = shipped(10_000);
    settle(
        order.id(),
        "Exchange",
        () -> {
          visit.fill("shipped-" + order.items().get(0).id(), "1");
          choose("replacement", 2);
        },
        "Units exchanged: 1.");

    assertThat(engine.orders().details(order.id()).orElseThrow().exchanges()).hasSize(1);
    assertThat(visit.text()).contains("Exchanged 1 × Shirt, S for Shirt, M.");
  }

  @Test
  void creditInsteadOfARefund() throws IOException {
    Order order = order(10_000);
    settle(
        order.id(),
        "Refund",
        () -> {
          visit.fill("unshipped-" + order.items().get(0).id(), "1");
          choose("refundTo", 1);
          visit.follow("Review refund");
          assertThat(visit.text()).contains("Refund: $50.00 to the balance");
        },
        "Refunded $50.00 to the customer's balance.");
    assertThat(balance(order)).isEqualTo(5_000);

    settle(
        order.id(),
        "Cancel order",
        () -> {
          choose("refundTo", 1);
          visit.follow("Review refund");
        },
        "$50.00 was credited");
    assertThat(balance(order)).isEqualTo(10_000);
  }

  @Test
  void returnWithReductionAndDelivery() throws IOException {
    Order earlier = order(10_000);
    Checkout cart =
        Checkout.by(earlier.userId())
            .item(earlier.items().get(0).optionId(), 3)
            .addFee(Money.of(595))
            .tax(TaxRates.percentIncluded(19));
    Order order = engine.orders().place(cart).orElseThrow();
    engine
        .payments()
        .record(order.id(), PaymentEvent.received("card", order.toPay()))
        .orElseThrow();
    long item = order.items().get(0).id();

    settle(
        order.id(),
        "Refund",
        () -> {
          visit.fill("unshipped-" + item, "1");
          visit.fill("reduction-" + item, "10");
          visit.fill("fee", "5,95");
          visit.follow("Review refund");
          assertThat(visit.text()).containsSubsequence("$10.53", "$65.95");
        },
        "Price reduction: Shirt, S");

    assertThat(engine.orders().details(order.id()).orElseThrow().creditNotes()).hasSize(1);
  }

  @Test
  void mistypedCreditForALateParcel() throws IOException {
    Order order = shipped(10_000);
    settle(order.userId(), "Add credit", () -> visit.fill("amount", "50"), "$50.00 was credited");
    settle(order.userId(), "Deduct credit", () -> visit.fill("amount", "20"), "$20.00 was taken");

    assertThat(balance(order)).isEqualTo(3_000);
  }

  @Test
  void underpaidInvoice() throws IOException {
    Order order = shipped(9_800);
    settle(
        order.id(), "Waive", () -> assertThat(visit.text()).contains("Write off"), "Waived $2.00.");

    assertThat(engine.orders().find(order.id()).orElseThrow().state())
        .isEqualTo(OrderState.SHIPPED);
  }
}

package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.support.ui.Select;

/**
 * Tests that no money leaves before its total was shown, and saves the form's pictures in {@code
 * target}.
 */
@Tag("everything")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RefundFormInBrowserTest {
  private ConsoleVisit visit;
  private OrderingEngine engine;

  @BeforeAll
  void start() {
    visit =
        new ConsoleVisit(
            "/ordering-engine/actions",
            List.of(
                "--spring.datasource.url=jdbc:h2:mem:refunds",
                "--ordering-engine.console-credit-limit=5000"));
    engine = visit.engine();
  }

  @BeforeEach
  void useALaptop() {
    visit.emulateLanguage("en");
    visit.emulateScreen(1_280, "light");
    allowScripts(true);
  }

  @AfterAll
  void stop() {
    if (visit != null) {
      allowScripts(true);
      visit.close();
    }
  }

  private void allowScripts(boolean isAllowed) {
    visit.browser.executeCdpCommand(
        "Emulation.setScriptExecutionDisabled", Map.of("value", !isAllowed));
  }

  /** Returns an order that was paid by card, with two units of each tea at 12.07, and delivery. */
  private Order teas(int kinds) {
    Checkout cart =
        Checkout.by(engine.users().register(NewUser.named("Ada")).orElseThrow().id())
            .addFee(Money.of(495))
            .tax(TaxRates.percentIncluded(7));
    for (int i = 1; i <= kinds; i++) {
      NewProduct tea = NewProduct.named("Green tea no. " + i, Money.of(1_207), 9);
      ProductOptionId option = engine.catalog().add(tea).orElseThrow().onlyOption().id();
      cart = cart.item(option, 2);
    }
    Order order = engine.orders().place(cart).orElseThrow();
    return engine
        .payments()
        .record(order.id(), PaymentEvent.received("pi_" + order.id(), order.toPay()))
        .orElseThrow();
  }

  private void open(String action, Order order) {
    visit.until(
        "the form loads within the console's time limit",
        () -> {
          visit.open("/ordering-engine/act?do=" + action + "&id=" + order.id());
          return !visit.browser.findElements(By.cssSelector("button.primary")).isEmpty();
        });
  }

  private long refunded(Order order) {
    return engine.orders().find(order.id()).orElseThrow().refundedAmount().amount();
  }

  private void submit() {
    visit.navigate(() -> visit.click("button.primary"));
  }

  private String button() {
    return visit.find("button.primary").getText();
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true"})
  void teaThatIsEnteredTwiceIsNotPaidUnseen(boolean hasScripts, boolean pressesEnter) {
    Order order = teas(1);
    long item = order.items().get(0).id();
    allowScripts(hasScripts);
    open("refund-items", order);
    visit.fill("unshipped-" + item, "1");
    WebElement reduction = visit.fill("reduction-" + item, "12,06");

    if (pressesEnter) {
      reduction.sendKeys(Keys.ENTER);
    } else {
      visit.click("button.primary");
    }

    visit.awaitText("$24.13");
    assertThat(refunded(order)).isZero();
    assertThat(button()).isEqualTo("Refund: $24.13 to the original payments");

    visit.fill("reduction-" + item, "0").sendKeys(Keys.ENTER);
    visit.awaitText("Refund: $12.07 to the original payments");
    assertThat(refunded(order)).isZero();

    visit.click("button.primary");
    visit.awaitText("Granted a refund of $12.07");
    assertThat(refunded(order)).isEqualTo(1_207);
  }

  @Test
  void takingAllOfTheDeliveryOutdatesTheTotal() {
    Order order = teas(1);
    open("refund-items", order);
    visit.fill("unshipped-" + order.items().get(0).id(), "1");
    submit();

    visit.press("All");
    assertThat(button()).isEqualTo("Review refund");
    submit();

    assertThat(button()).isEqualTo("Refund: $17.02 to the original payments");
    assertThat(refunded(order)).isZero();
  }

  @Test
  void secondClickOfADoubleClickPaysNothing() {
    Order order = teas(1);
    open("refund-items", order);
    visit.fill("fee", "1");
    submit();

    assertThat(
            visit.evaluate(
                "document.querySelector('button.primary').dispatchEvent(new MouseEvent('click', {detail: 2, cancelable: true}))"))
        .as("the click goes on to submit")
        .isFalse();
  }

  @Test
  void cancellationNamesTheChosenDestination() {
    Order order = teas(1);
    open("cancel", order);
    assertThat(button()).isEqualTo("Cancel order: $29.09 to the original payments");

    new Select(visit.find("[name=refundTo]")).selectByValue("credit");
    submit();

    assertThat(button()).isEqualTo("Cancel order: $29.09 to the balance");
    assertThat(engine.orders().find(order.id())).contains(order);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 30})
  void totalAndItsButtonAreVisibleWithoutScrolling(int kinds) throws IOException {
    Order order = teas(kinds);
    for (String language : List.of("en", "ko")) {
      for (int width : List.of(1_280, 375)) {
        String name = "refund-%s-%s-%s".formatted(kinds, language, width);
        visit.emulateLanguage(language);
        visit.emulateScreen(width, "light");
        open("refund-items", order);
        visit.screenshotOfPage(name);
        visit.browser.executeScript(
            "document.querySelectorAll('[type=number]').forEach(units => units.value = 1)");
        visit.fill("fee", "4.95");
        submit();
        visit.screenshot(name + "-reviewed");

        assertThat(
                visit.evaluate(
                    "document.querySelector('button.primary').getBoundingClientRect().bottom < 700"))
            .as(name)
            .isTrue();
        assertThat(visit.find(".effect").getRect().getY())
            .isLessThan(visit.find("button.primary").getRect().getY());
        assertThat(visit.evaluate("document.documentElement.scrollWidth <= " + width))
            .as(name)
            .isTrue();
      }
    }
  }

  @Test
  void longReviewScrollsByKeyboard() {
    open("refund-items", teas(30));
    visit.browser.executeScript(
        "document.querySelectorAll('[type=number]').forEach(units => units.value = 1)");
    submit();
    visit.browser.executeScript("document.querySelector('.draft .lines').scrollTop = 0");

    visit.find(".draft .lines").sendKeys(Keys.PAGE_DOWN);

    visit.until(
        "the review scrolls",
        () -> visit.evaluate("document.querySelector('.draft .lines').scrollTop > 0"));
  }

  @Test
  void enterAfterANoteRefundsNothing() {
    Order order = teas(1);
    open("refund", order);

    visit.navigate(() -> visit.fill("note", "sorry").sendKeys(Keys.ENTER));

    assertThat(button()).isEqualTo("Review refund");
    assertThat(refunded(order)).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "ko"})
  void returnFeeAmountAndCreditFitAPhone(String language) throws IOException {
    Order order = teas(1);
    engine.orders().ship(order.id()).orElseThrow();
    engine.orders().asStoreCredit().refundGoodwill(order.id(), Money.of(500)).orElseThrow();
    visit.emulateLanguage(language);
    visit.emulateScreen(375, "light");

    for (String action : List.of("refund-items", "refund", "refund-store-credit")) {
      open(action, order);
      visit.screenshotOfPage("phone-" + action + "-" + language);
      assertThat(visit.evaluate("document.documentElement.scrollWidth <= 375")).as(action).isTrue();
    }
  }
}

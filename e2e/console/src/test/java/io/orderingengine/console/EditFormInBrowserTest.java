package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.support.ui.Select;

/** Follows a phone call about a larger size, and saves the pictures in {@code target}. */
@Tag("everything")
final class EditFormInBrowserTest {
  @Test
  void clerkSeesTheQuoteBeforeTheButton() throws IOException {
    try (var visit =
        new ConsoleVisit(
            "/ordering-engine/actions", List.of("--spring.datasource.url=jdbc:h2:mem:edits"))) {
      visit.emulateLanguage("en");
      visit.emulateScreen(1_280, "light");
      OrderingEngine engine = visit.engine();
      NewProduct coat =
          NewProduct.named("Coat")
              .option("M", Money.of(20_000), 9)
              .option("L", Money.of(22_000), 9);
      List<ProductOption> sizes = engine.catalog().add(coat).orElseThrow().options();
      Checkout cart =
          Checkout.by(engine.users().register(NewUser.named("Ada")).orElseThrow().id())
              .item(sizes.get(0).id(), 1)
              .addFee(Money.of(495))
              .tax(TaxRates.percentIncluded(19));
      Order order = engine.orders().place(cart).orElseThrow();
      engine
          .payments()
          .record(order.id(), PaymentEvent.received("pi", order.toPay()))
          .orElseThrow();
      visit.until(
          "the form loads within the console's time limit",
          () -> {
            visit.open("/ordering-engine/act?do=edit&id=" + order.id());
            return !visit.browser.findElements(By.cssSelector("button.primary")).isEmpty();
          });

      visit.fill("unshipped-" + order.items().get(0).id(), "1");
      new Select(visit.find("[name=option-0]")).selectByValue("" + sizes.get(1).id());
      visit.navigate(() -> visit.click("button.primary"));
      assertThat(visit.find("aside").getText())
          .contains("Add 1 × Coat, L", "Remove 1 × Coat, M", "must pay", "Deadline");
      assertThat(engine.orders().find(order.id()).orElseThrow().hasPendingEdit()).isFalse();
      save(visit, "edit-form");
      visit.navigate(() -> visit.click("button.primary"));

      visit.awaitText("Without that payment, the order stays as it was.");
      save(visit, "edit-pending");
      assertThat(engine.orders().find(order.id()).orElseThrow().toPay()).isEqualTo(Money.of(2_000));
    }
  }

  private static void save(ConsoleVisit visit, String name) throws IOException {
    Files.write(Path.of("target", name + ".png"), visit.browser.getScreenshotAs(OutputType.BYTES));
  }
}

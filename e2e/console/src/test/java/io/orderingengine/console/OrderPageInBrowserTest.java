package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.print.PrintOptions;

/**
 * Tests the layout of the order page, the order list, the report and the packing slips, and saves
 * its pictures in {@code target}.
 */
@Tag("everything")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OrderPageInBrowserTest {
  private ConsoleVisit visit;
  private OrderingEngine engine;
  private UserId customer;
  private ProductOptionId medium;
  private ProductOptionId large;
  private ProductOptionId mug;

  @BeforeAll
  void start() {
    visit =
        new ConsoleVisit(
            "/ordering-engine/actions",
            List.of(
                "--spring.datasource.url=jdbc:h2:mem:receipts",
                "--ordering-engine.console-address-keys=address,street,city"));
    engine = visit.engine();
    NewUser jose = NewUser.named("José García").openingBalance(Money.of(50_000));
    customer = engine.users().register(jose).orElseThrow().id();
    NewProduct shirt =
        NewProduct.named("Linen shirt")
            .option("M", Money.of(4_200), 99)
            .option("L", Money.of(4_200), 99);
    List<ProductOption> sizes = engine.catalog().add(shirt).orElseThrow().options();
    medium = withSku(sizes.get(0), "SHIRT-M");
    large = withSku(sizes.get(1), "SHIRT-L");
    NewProduct cup = NewProduct.named("Stoneware mug", Money.of(1_850), 99);
    mug = withSku(engine.catalog().add(cup).orElseThrow().onlyOption(), "MUG-01");
  }

  private ProductOptionId withSku(ProductOption option, String sku) {
    return engine.catalog().changeOptionExternalId(option.id(), sku).orElseThrow().id();
  }

  @AfterAll
  void stop() {
    if (visit != null) {
      visit.close();
    }
  }

  private OrderId place(UnaryOperator<Checkout> more) {
    Checkout cart =
        Checkout.by(customer)
            .item(medium, 1)
            .item(mug, 2)
            .addFee(Money.of(495))
            .metadata("address", "José García\n12 Mill Road\nLeeds LS1 4AB");
    return engine.orders().place(more.apply(cart)).orElseThrow().id();
  }

  private OrderId paid(UnaryOperator<Checkout> more) {
    OrderId id = place(more);
    Money due = engine.orders().find(id).orElseThrow().toPay();
    engine.payments().record(id, PaymentEvent.received("pi_3Qx" + id, due)).orElseThrow();
    return id;
  }

  private void ship(OrderId id, String tracking) {
    engine.orders().ship(id, NewShipment.ofRest().reference(tracking), id + tracking).orElseThrow();
  }

  private OrderId invoice() {
    OrderId id = place(cart -> cart);
    engine.orders().acceptUnpaid(id).orElseThrow();
    ship(id, "1Z999AA10123456784");
    engine
        .payments()
        .record(id, PaymentEvent.received("bank-" + id, Money.of(3_000)))
        .orElseThrow();
    return id;
  }

  private OrderId exchangedAndCredited() {
    OrderId id = paid(cart -> cart.addDiscount(Money.of(790)).fromBalance(Money.of(1_000)));
    ship(id, "1Z999AA10123456791");
    Orders byKim = engine.orders().withReason("kim (console): ticket 4711");
    byKim.exchange(id, ReturnedItem.toStock(medium, 1), large, id + "/size").orElseThrow();
    byKim
        .asStoreCredit()
        .grantRefund(
            id, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), UUID.randomUUID().toString())
        .orElseThrow();
    return id;
  }

  private void open(OrderId id) {
    open("find?of=order&q=" + id, ".receipt");
  }

  private void open(String page, String awaited) {
    visit.until(
        "the page loads within the console's time limit",
        () -> {
          visit.open("/ordering-engine/" + page);
          return visit.evaluate("document.querySelector('" + awaited + "') !== null");
        });
  }

  @ParameterizedTest
  @CsvSource({"simple, ship", "invoice, confirm", "exchange, ship"})
  void pageLeadsWithOneActionAndTheGoods(String kind, String mainAction) throws IOException {
    OrderId id =
        switch (kind) {
          case "simple" -> paid(cart -> cart);
          case "invoice" -> invoice();
          default -> exchangedAndCredited();
        };
    for (String language : List.of("ko", "en")) {
      visit.emulateLanguage(language);
      for (int width : List.of(1_280, 375)) {
        visit.emulateScreen(width, "light");
        open(id);
        visit.screenshotOfPage("order-%s-%s-%s".formatted(kind, language, width));
        assertThat(visit.browser.findElements(By.cssSelector(".main")))
            .singleElement()
            .satisfies(link -> assertThat(link.getAttribute("href")).contains("do=" + mainAction));
        assertThat(visit.find(".items li").getRect().getY()).as("the first item").isLessThan(700);
        assertThat(visit.evaluate("document.documentElement.scrollWidth <= " + width)).isTrue();
      }
      visit.browser.findElements(By.cssSelector("summary")).forEach(WebElement::click);
      assertThat(visit.browser.findElements(By.cssSelector(".act")))
          .hasSizeGreaterThan(3)
          .allSatisfy(link -> assertThat(link.getRect().getHeight()).isGreaterThanOrEqualTo(44));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void amountThatIsEditedAfterItsReviewIsReviewedAgain(boolean hasJavaScript) {
    OrderId id = paid(cart -> cart);
    visit.emulateLanguage("en");
    visit.browser.executeCdpCommand(
        "Emulation.setScriptExecutionDisabled", Map.of("value", !hasJavaScript));
    try {
      open("act?do=refund&id=" + id, "[name=amount]");
      visit.fill("amount", "5");
      visit.press("Review refund");
      visit.awaitText("$5.00 to the original payments");
      WebElement amount = visit.fill("amount", "50");
      assertThat(visit.find(".effect").getAttribute("class").contains("is-outdated"))
          .isEqualTo(hasJavaScript);
      amount.sendKeys(Keys.ENTER);
      visit.awaitText("$50.00 to the original payments");
      assertThat(engine.orders().find(id).orElseThrow().refundedAmount()).isEqualTo(Money.ZERO);

      visit.click("button.primary");
      visit.awaitText("Granted a refund of $50.00");
    } finally {
      visit.browser.executeCdpCommand(
          "Emulation.setScriptExecutionDisabled", Map.of("value", false));
    }
  }

  @Test
  void correctedAddressKeepsItsLinesAndLeavesOtherFieldsAlone() {
    String untouched = "\n <b>Happy</b>\r\nbirthday! ";
    OrderId id = paid(cart -> cart.metadata("gift \"note\"", untouched));
    visit.emulateLanguage("en");
    open(id);
    visit.follow("Edit details");
    visit.fill("value-address", "21 Mill Road\nLeeds");
    visit.navigate(() -> visit.click("button.primary"));

    assertThat(engine.orders().metadata(id))
        .isEqualTo(Map.of("address", "21 Mill Road\nLeeds", "gift \"note\"", untouched));
    assertThat(visit.text()).contains("21 Mill Road\nLeeds", "<b>Happy</b>");
  }

  @Test
  void orderListStartsOnThePhonesFirstScreen() throws IOException {
    paid(cart -> cart);
    place(cart -> cart);
    visit.emulateScreen(375, "light");
    for (String language : List.of("ko", "en")) {
      visit.emulateLanguage(language);
      for (String state : List.of("", "AWAITING_PAYMENT", "AWAITING_SHIPMENT")) {
        open("orders?state=" + state, "tbody tr");
        visit.screenshot("orders-%s-%s-375".formatted(state, language));
        assertThat(visit.find("tbody tr").getRect().getY()).as(state).isLessThanOrEqualTo(350);
      }
    }
    visit.click(".filters summary");
    assertThat(visit.find("[name=state]").isDisplayed()).isTrue();

    visit.emulateScreen(1_280, "light");
    open("orders", "tbody tr");
    assertThat(visit.find(".filter").getRect().getHeight())
        .as("open, in two rows at most")
        .isBetween(40, 150);
  }

  @Test
  void eachPackingSlipStartsASheet() throws IOException {
    NewProduct tea = NewProduct.named("Tea");
    for (int i = 1; i <= 40; i++) {
      tea = tea.option(NewProductOption.of("blend " + i, Money.of(500), 9).externalId("TEA-" + i));
    }
    Product teas = engine.catalog().add(tea).orElseThrow();
    ProductOptionId first = teas.options().get(0).id();
    Checkout cart = Checkout.by(customer).item(first, 2);
    Checkout large =
        cart.metadata("address", "김민지").metadata("street", "세종대로 110").metadata("city", "서울특별시 중구");
    for (ProductOption option : teas.options().subList(1, 40)) {
      large = large.item(option.id(), 1);
    }
    Checkout arabic =
        cart.metadata("address", "ليلى حداد")
            .metadata("street", "12 شارع النيل")
            .metadata("city", "القاهرة");
    for (Checkout each :
        List.of(
            arabic, large, cart.item(mug, 1).metadata("address", "José García\n12 Mill Road"))) {
      engine.orders().acceptUnpaid(engine.orders().place(each).orElseThrow().id()).orElseThrow();
    }
    visit.emulateLanguage("en");
    open("packing-slips?option=" + first, ".slip");

    byte[] pdf = Base64.getDecoder().decode(visit.browser.print(new PrintOptions()).getContent());
    Files.write(Path.of("target", "slips.pdf"), pdf);

    assertThat(
            Pattern.compile("/Type /Page\\b")
                .matcher(new String(pdf, StandardCharsets.ISO_8859_1))
                .results())
        .as("two short slips, and one of two sheets")
        .hasSize(4);

    visit.press("Ship 3 orders");
    visit.awaitText("Shipped\n3");
  }

  @Test
  void arabicPagesAreMirrored() throws IOException {
    OrderId id = exchangedAndCredited();
    visit.emulateLanguage("ar");
    for (int width : List.of(375, 1_280)) {
      visit.emulateScreen(width, "light");
      for (String page : List.of("reports", "packing-slips", "orders")) {
        open(page, "table");
        visit.screenshot("arabic-%s-%s".formatted(page, width));
        assertThat(visit.evaluate("document.documentElement.scrollWidth <= " + width)).isTrue();
      }
      open(id);
      visit.screenshot("arabic-order-" + width);
    }

    assertThat(visit.find(".items").getRect().getX())
        .isGreaterThan(visit.find(".timeline").getRect().getX());
    assertThat(visit.find(".timeline li").getCssValue("border-right-width")).isEqualTo("2px");
  }

  @Test
  void reportOfAMillionDollarsShowsEveryColumnOnALaptop() throws IOException {
    NewProduct piano = NewProduct.named("Piano", Money.of(5_000_000), 99);
    ProductOptionId option = engine.catalog().add(piano).orElseThrow().onlyOption().id();
    OrderId id =
        paid(
            cart ->
                cart.item(option, 30)
                    .addDiscount(Money.of(12_000_000))
                    .addFee(Money.of(4_000_000))
                    .tax(TaxRates.percentAdded(19)));
    engine
        .orders()
        .grantRefund(
            id,
            NewRefund.empty().item(ReturnedItem.toStock(option, 3)),
            UUID.randomUUID().toString())
        .orElseThrow();
    engine
        .payments()
        .record(id, PaymentEvent.reversed("pi_3Qx" + id, "dispute", Money.of(1_500_000)))
        .orElseThrow();
    // One of the tables appears only if a balance has paid.
    engine.orders().checkout(Checkout.by(customer).item(mug, 1)).orElseThrow();
    visit.emulateScreen(1_280, "light");
    for (String language : List.of("en", "ko")) {
      visit.emulateLanguage(language);
      open("reports", ".wide");
      visit.screenshotOfPage("report-" + language);
      assertThat(visit.browser.findElements(By.cssSelector(".wide")))
          .hasSize(4)
          .allSatisfy(
              table ->
                  assertThat(table.getDomProperty("scrollWidth"))
                      .isEqualTo(table.getDomProperty("clientWidth")));
    }
  }
}

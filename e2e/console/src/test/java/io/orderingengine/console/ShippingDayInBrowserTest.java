package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.testing.ShopFixtures;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Packs and ships 31 orders, whose form is longer than the screen. */
@Tag("everything")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ShippingDayInBrowserTest {
  private static final String BUTTON = "main button.primary";

  private ConsoleVisit visit;
  private Orders orders;
  private Checkout cart;
  private List<OrderId> printed;

  @BeforeAll
  void start() {
    visit =
        new ConsoleVisit(
            "/ordering-engine",
            List.of(
                "--spring.datasource.url=jdbc:h2:mem:packing",
                "--ordering-engine.jobs=false",
                "--ordering-engine.console-time-zone=America/Los_Angeles"));
    orders = visit.engine().orders();
  }

  @AfterAll
  void stop() {
    if (visit != null) {
      visit.close();
    }
  }

  @BeforeEach
  void printSlips() {
    Schema.in(visit.bean(DataSource.class)).deleteAllRows();
    ShopFixtures shop = ShopFixtures.over(visit.engine());
    cart =
        Checkout.by(shop.user("Ada", 100_000).id())
            .item(shop.product("Mug", 1_900, 100).id(), 1)
            .metadata("address", "Ada\n12 Mill Road");
    printed = Stream.generate(this::buy).limit(31).toList();
    visit.emulateScreen(1_280, "light");
    visit.open("/ordering-engine/packing-slips");
  }

  private OrderId buy() {
    return orders.checkout(cart).orElseThrow().id();
  }

  private void type(int row, String number) {
    visit.fill("tracking-" + printed.get(row), number);
  }

  private List<String> numbersOf(OrderId id) {
    return orders.details(id).orElseThrow().shipments().stream()
        .map(parcel -> "" + parcel.reference())
        .toList();
  }

  private long shipped() {
    return printed.stream().filter(id -> !numbersOf(id).isEmpty()).count();
  }

  /** Presses Ship, and waits until the last response has replaced the form. */
  private void ship() {
    visit.browser.executeScript("document.querySelector('main form').isOld = true");
    visit.click(BUTTON);
    visit.until(
        "the form is replaced",
        () ->
            visit.evaluate(
                "!document.querySelector('main form')?.isOld && !document.querySelector('progress')"));
  }

  private boolean isOnScreen(String selector) {
    return visit.evaluate(
        "(box => box.top >= 0 && box.bottom <= innerHeight)(document.querySelector('%s').getBoundingClientRect())"
            .formatted(selector));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void goingBackKeepsTheOrdersAndTheirNumbers(boolean isFromSlips) {
    if (!isFromSlips) {
      visit.open("/ordering-engine/orders?state=AWAITING_SHIPMENT");
      visit.follow("Ship all");
    }
    type(0, "1Z-1");
    type(1, "1Z-2");
    OrderId late = buy();

    visit.follow("" + printed.get(2));
    visit.navigate(visit.browser.navigate()::back);
    visit.navigate(visit.browser.navigate()::refresh); // as without the back/forward cache
    ship();

    assertThat(Stream.of(printed.get(0), printed.get(1), late).map(this::numbersOf))
        .containsExactly(List.of("1Z-1"), List.of("1Z-2"), List.of());
    assertThat(shipped()).isEqualTo(31);
  }

  @ParameterizedTest
  @ValueSource(ints = {375, 1_280})
  void questionAboutEqualNumbersIsOnTheScreen(int width) throws IOException {
    visit.emulateScreen(width, "light");
    type(0, "1Z-1");
    type(1, "1Z-1");

    ship();

    visit.screenshot("shipping-question-" + width);
    assertThat(isOnScreen("main [role=alert]")).isTrue();
    assertThat(visit.find("main [role=alert]").getText())
        .contains(printed.get(0) + ", " + printed.get(1));
  }

  @Test
  void equalNumbersShipOnlyAfterTheirOwnAnswer() {
    type(0, "1Z-1");
    type(30, "1Z-1\n");

    ship();
    ship();
    assertThat(shipped()).isZero();

    visit.browser.executeScript(
        "document.querySelector('[name=noticed]').dispatchEvent(new MouseEvent('click', {detail: 2, bubbles: true, cancelable: true}))");
    assertThat(visit.find("[name=noticed]").isSelected()).as("after a double click").isFalse();

    visit.click("[name=noticed]");
    ship();
    assertThat(numbersOf(printed.get(30))).containsExactly("1Z-1");
  }

  @ParameterizedTest
  @ValueSource(ints = {375, 1_280})
  void buttonStaysInPlaceWhenANumberIsMarkedOrCorrected(int width) {
    visit.emulateScreen(width, "light");
    int unmarked = visit.find(BUTTON).getRect().getY();
    type(29, "1Z-1");
    type(30, "1Z-1\n");
    assertThat(visit.text()).contains("Another order has this number too.");
    assertThat(visit.find(BUTTON).getRect().getY()).isEqualTo(unmarked);

    ship();
    int asked = visit.find(BUTTON).getRect().getY();
    type(30, "1Z-2\n");

    assertThat(visit.text()).doesNotContain("Another order has this number too.");
    assertThat(visit.find(BUTTON).getRect().getY()).isEqualTo(asked);
  }

  @Test
  void unpackedOrderIsLeftOutAlsoAfterAReloadAndAQuestion() throws IOException {
    visit.find("[name=omit-" + printed.get(2) + "]").click();
    assertThat(visit.find(BUTTON).getText()).isEqualTo("Ship 30 orders");
    visit.navigate(visit.browser.navigate()::refresh);
    type(0, "1Z-1");
    type(1, "1Z1");
    ship();
    assertThat(visit.find(BUTTON).getText()).isEqualTo("Ship 30 orders");

    type(1, "1Z2");
    ship();

    visit.assertFitsBothWidths("shipping-result");
    assertThat(shipped()).isEqualTo(30);
    assertThat(numbersOf(printed.get(2))).isEmpty();
  }

  @Test
  void interruptionIsOnTheScreen() {
    visit.browser.executeScript("window.fetch = () => Promise.reject(new Error('offline'))");

    visit.click(BUTTON);
    visit.awaitText("was interrupted");

    assertThat(isOnScreen("main [role=alert]")).isTrue();
  }

  @Test
  void scannerSkipsAnOrderThatIsLeftOut() {
    visit.find("[name=omit-" + printed.get(1) + "]").click();
    type(0, "1Z-0\n");
    visit.browser.switchTo().activeElement().sendKeys("1Z-2\n");
    visit.browser.switchTo().activeElement().sendKeys("1Z-3\n");
    ship();

    assertThat(printed.subList(0, 4).stream().map(this::numbersOf))
        .containsExactly(List.of("1Z-0"), List.of(), List.of("1Z-2"), List.of("1Z-3"));
  }

  @Test
  void timesAreInTheZoneOfTheDateFilter() {
    visit.browser.executeCdpCommand(
        "Emulation.setTimezoneOverride", Map.of("timezoneId", "Asia/Tokyo"));
    try {
      visit.open("/ordering-engine/orders");
      Instant placed =
          Instant.parse(
              Objects.requireNonNull(visit.find("main time").getDomAttribute("datetime")));

      assertThat(visit.find("main time").getText())
          .startsWith(
              DateTimeFormatter.ofPattern("MMM d, yyyy, h:mm", Locale.US)
                  .format(placed.atZone(ZoneId.of("America/Los_Angeles"))))
          .containsPattern("P[SD]T$");
    } finally {
      visit.browser.executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", ""));
    }
  }
}

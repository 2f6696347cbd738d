package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.interactions.Actions;

/** Follows the staff of a card shop. The pages of both widths are saved in {@code target}. */
@Tag("everything")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class RecordLabelInBrowserTest {
  private ConsoleVisit visit;
  private OrderingEngine engine;
  private ProductOptionId lp;
  private ProductOptionId shirt;
  private Checkout cart;

  @BeforeAll
  void start() {
    visit =
        new ConsoleVisit(
            "/ordering-engine",
            List.of("--spring.datasource.url=jdbc:h2:mem:label", "--ordering-engine.jobs=false"));
    engine = visit.engine();
  }

  @AfterAll
  void stop() {
    if (visit != null) {
      visit.close();
    }
  }

  @BeforeEach
  void stockTheShop() {
    Schema.in(visit.bean(DataSource.class)).deleteAllRows();
    ShopFixtures shop = ShopFixtures.over(engine);
    lp = shop.product("Night Trains LP", 28_00, 0).id();
    shirt = shop.product("Shirt", 25_00, 10).id();
    cart = Checkout.by(shop.user("Ada", 0).id()).item(lp, 1).addFee(Money.of(4_90));
  }

  private OrderId place(Checkout items) {
    return engine.orders().place(items).orElseThrow().id();
  }

  private OrderId pay(Checkout items) {
    Order order = engine.orders().place(items).orElseThrow();
    return engine
        .payments()
        .record(order.id(), PaymentEvent.received("pi_" + order.id(), order.toPay()))
        .orElseThrow()
        .id();
  }

  private OrderState stateOf(OrderId id) {
    return engine.orders().find(id).orElseThrow().state();
  }

  private void assertFitsBothWidths(String name) throws IOException {
    visit.assertFitsBothWidths("label-" + name);
  }

  @Test
  void cancelledPressingIsTakenOffItsOrders() throws IOException {
    engine.catalog().adjustStock(lp, 10).orElseThrow();
    OrderId alone = pay(cart);
    OrderId withShirt = pay(cart.item(shirt, 1));
    engine.orders().ship(withShirt, NewShipment.of(shirt, 1), "parcel").orElseThrow();
    place(cart);

    visit.open("/ordering-engine/act?do=cancel-orders&option=" + lp);
    assertFitsBothWidths("cancel-orders");
    visit.follow("Refund only these units");
    assertFitsBothWidths("refund-units");
    visit.press("Refund 2 orders: $60.90");
    visit.awaitText("Finished.");
    assertFitsBothWidths("refunded");

    assertThat(List.of(stateOf(alone), stateOf(withShirt)))
        .containsExactly(OrderState.REFUNDED, OrderState.SHIPPED);
  }

  @ParameterizedTest
  @CsvSource({"en, Ship 3 orders, Another order", "de, 3 Bestellungen versenden, Diese Nummer"})
  void scannerFillsOneFieldAfterTheOtherAndSubmitsNothing(
      String language, String button, String twice) throws IOException {
    engine.catalog().adjustStock(lp, 10).orElseThrow();
    UserId grace =
        engine
            .users()
            .register(NewUser.named("Grace").email("grace@example.org"))
            .orElseThrow()
            .id();
    List<OrderId> orders = Stream.generate(() -> pay(cart.user(grace))).limit(3).toList();
    visit.emulateLanguage(language);
    try {
      visit.open("/ordering-engine/packing-slips");
      visit.click("[name=tracking-" + orders.get(0) + "]");

      new Actions(visit.browser).sendKeys("1Z-1\n1Z-2\n1Z-1\n1Z-4\n").perform();

      visit.awaitText(twice);
      assertFitsBothWidths("scanned-" + language);
      assertThat(orders).map(this::stateOf).containsOnly(OrderState.AWAITING_SHIPMENT);
      visit.press(button);
      visit.awaitText("Check the marked tracking numbers");
      assertFitsBothWidths("duplicate-" + language);
      visit.fill("tracking-" + orders.get(2), "1Z-3");
      visit.press(button);
      visit.awaitText("Finished.");
      visit.open("/ordering-engine/find?of=order&q=" + orders.get(0));
      assertFitsBothWidths("shipped-" + language);
      assertThat(visit.text())
          .contains("grace@example.org", language.equals("de") ? "32,90" : "32.90");
    } finally {
      visit.emulateLanguage("en");
    }
    assertThat(orders)
        .map(id -> engine.orders().details(id).orElseThrow().shipments().get(0).reference())
        .containsExactly("1Z-1", "1Z-2", "1Z-3");
  }

  @Test
  void monthIsAWordAndNoPageShowsABalance() throws IOException {
    engine.catalog().adjustStock(lp, 10).orElseThrow();
    OrderId order = pay(cart);
    visit.emulateLanguage("en-GB");

    for (String page :
        List.of(
            "packing-slips", "find?of=customer&q=" + cart.userId(), "act?do=cancel&id=" + order)) {
      visit.open("/ordering-engine/" + page);
      assertThat(visit.text())
          .containsPattern("[A-Z][a-z]{2} \\d{1,2}, \\d{4}")
          .doesNotContainPattern("\\d/\\d+/\\d|[Bb]alance|Store credit");
      assertFitsBothWidths(page.replaceAll("\\?.*", ""));
    }
  }

  @Test
  void shortageRefundsItsMissingUnits() throws IOException {
    engine.catalog().setStockLevel(lp, 0, 5, null).orElseThrow();
    engine.orders().place(cart).orElseThrow();
    OrderId older = pay(cart);
    OrderId newer = pay(cart.item(lp, 2));
    engine.catalog().adjustStock(lp, 3).orElseThrow();
    visit.open("/ordering-engine/orders?option=" + lp);
    visit.follow("Refund only these units");
    assertFitsBothWidths("still-expected");
    visit.follow("Change incoming units");
    visit.fill("incoming", "0");
    visit.follow("Change incoming units");
    visit.follow("Change incoming units");
    assertThat(visit.text()).contains("Refund 1 order");

    visit.open("/ordering-engine/shortages");
    assertFitsBothWidths("shortages");
    visit.follow("Refund only these units");
    assertFitsBothWidths("missing-units");
    visit.press("Refund 1 order");
    visit.awaitText("Finished.");
    engine.catalog().adjustIncoming(lp, 20, "repress").orElseThrow();
    visit.open("/ordering-engine/find?of=option&q=" + lp);
    assertFitsBothWidths("stock-history");

    assertThat(engine.orders().readyToShip(OrderQuery.all(), PageRequest.oldestFirst(9)).items())
        .map(Order::id)
        .contains(older, newer);
  }

  @Test
  void preOrdersWaitUntilTheirDeliveryIsCounted() throws IOException {
    visit.open("/ordering-engine/act?do=incoming&id=" + lp);
    visit.fill("incoming", "10");
    visit.follow("Change incoming units");
    assertFitsBothWidths("incoming");
    visit.follow("Change incoming units");
    OrderId first = pay(cart);
    OrderId second = pay(cart.item(shirt, 1));
    pay(Checkout.by(cart.userId()).item(shirt, 1));

    visit.open("/ordering-engine/");
    assertFitsBothWidths("overview");
    visit.open("/ordering-engine/products");
    assertFitsBothWidths("products");
    visit.open("/ordering-engine/orders?state=AWAITING_SHIPMENT");
    assertFitsBothWidths("to-ship");
    visit.follow("Waiting for stock");
    assertFitsBothWidths("waiting");
    visit.follow("" + second);
    assertFitsBothWidths("waiting-order");
    visit.open("/ordering-engine/act?do=stock&id=" + lp);
    visit.fill("onHand", "1");
    visit.follow("Change stock");
    assertFitsBothWidths("arrival");
    visit.follow("Change stock");
    assertFitsBothWidths("arrived");

    assertThat(engine.orders().waitingForStock(List.of(first, second))).containsOnly(second);
  }
}

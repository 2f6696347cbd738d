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
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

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
            List.of(
                "--spring.datasource.url=jdbc:h2:mem:label",
                "--ordering-engine.jobs=false",
                "--ordering-engine.console-hidden-actions=store-credit"));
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
    for (int width : List.of(375, 1_280)) {
      visit.emulateScreen(width, "light");
      visit.screenshotOfPage("label-" + name + "-" + width);
      assertThat(visit.evaluate("document.documentElement.scrollWidth <= " + width))
          .as("%s fits %s px", name, width)
          .isTrue();
    }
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

  @Test
  void transferMovesToTheRightOrder() throws IOException {
    engine.catalog().adjustStock(lp, 10).orElseThrow();
    OrderId wrong = place(cart);
    OrderId right = place(cart);
    recordTransfer(wrong);

    visit.follow("Take back payment");
    visit.fill("note", "belongs to order " + right);
    visit.follow("Take back payment");
    assertFitsBothWidths("take-back");
    visit.follow("Take back payment");
    assertFitsBothWidths("taken-back");
    recordTransfer(right);
    visit.follow("Record payment");

    assertThat(List.of(stateOf(wrong), stateOf(right)))
        .containsExactly(OrderState.PAYMENT_REVERSED, OrderState.AWAITING_SHIPMENT);
  }

  private void recordTransfer(OrderId order) {
    visit.open("/ordering-engine/act?do=confirm&id=" + order);
    visit.fill("reference", "SEPA-7");
    visit.follow("Record payment");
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
    engine.catalog().setStockLevel(lp, 3, 0, null).orElseThrow();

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

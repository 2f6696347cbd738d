package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.event.OrderingEventHandler;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Outcome;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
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
import org.springframework.context.annotation.Bean;

/** Tests the Back button on every form that moves money or stock, and resolves all open work. */
@Tag("everything")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OperatorDayInBrowserTest {
  private static final SettableClock CLOCK =
      SettableClock.at(Instant.now().minus(Duration.ofHours(2)));

  private ConsoleVisit visit;
  private OrderingEngine engine;
  private ProductOptionId mug;
  private Checkout cart;

  /** The shop's clock. */
  static class Time {
    @Bean
    Clock clock() {
      return CLOCK;
    }
  }

  @BeforeAll
  void start() {
    visit =
        new ConsoleVisit(
            "/ordering-engine",
            List.of("--spring.datasource.url=jdbc:h2:mem:day", "--ordering-engine.jobs=false"),
            Time.class);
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
    mug = shop.product("Mug", 1_900, 100).id();
    cart = Checkout.by(shop.user("Ada", 100_000).id()).item(mug, 4);
  }

  /** Places an order, and takes it through the named steps. */
  private OrderId order(String steps) {
    Orders orders = engine.orders();
    Order order = orders.place(cart).orElseThrow();
    OrderId id = order.id();
    for (String step : steps.split(" ", -1)) {
      Outcome<?> outcome =
          switch (step) {
            case "placed" -> Outcome.accepted(order);
            case "accepted" -> orders.acceptUnpaid(id);
            case "paid" ->
                engine.payments().record(id, PaymentEvent.received("pi_" + id, order.toPay()));
            case "shipped" -> orders.ship(id);
            case "cancelled" -> orders.cancel(id);
            case "reversed" ->
                engine
                    .payments()
                    .record(id, PaymentEvent.reversed("pi_" + id, "dp", order.toPay()));
            case "refunded" ->
                engine
                    .payments()
                    .record(id, PaymentEvent.refunded("pi_" + id, "re", order.toPay()));
            default -> throw new IllegalArgumentException(step);
          };
      outcome.orElseThrow();
    }
    return id;
  }

  @ParameterizedTest
  @CsvSource({
    "paid, find?of=order&q=ORDER, Refund, 1",
    "paid, act?do=refund-items&id=ORDER, , 1",
    "paid, find?of=order&q=ORDER, Refund an amount, 8",
    "paid, find?of=order&q=ORDER, Ship, 1",
    "paid, orders?state=AWAITING_SHIPMENT, Ship, 1",
    "paid, find?of=order&q=ORDER, Cancel order,",
    "placed, find?of=order&q=ORDER, Record payment, wire",
    "paid shipped, find?of=order&q=ORDER, Void shipment,",
    "accepted shipped, find?of=order&q=ORDER, Cancel returned shipment,",
    "paid shipped reversed, reversed-orders, Write off,",
    "paid cancelled, act?do=returned&id=ORDER&repayment=REFUND, ,",
    "paid, find?of=option&q=MUG, Change stock, 50",
    "paid, orders?option=MUG, Cancel orders,",
    "paid, orders?option=MUG, Refund orders,",
    "paid, orders?state=AWAITING_SHIPMENT, Ship all,"
  })
  void formThatIsLoadedAgainCannotBeSubmitted(
      String steps, String page, String action, String typed) {
    OrderId id = order(steps);
    long refund = engine.payments().pendingRefunds(id).stream().mapToLong(PendingRefund::id).sum();
    List<?> before = state(id);
    String path =
        "/ordering-engine/"
            + page.replace("ORDER", "" + id)
                .replace("MUG", "" + mug)
                .replace("REFUND", "" + refund);
    visit.until(
        "the page loads within the console's time limit",
        () -> {
          visit.open(path);
          return !visit.text().contains("has not responded");
        });
    if (action != null) {
      visit.follow(action);
    }
    if (typed != null) {
      visit.fill(visit.find("main form input:not([type=hidden])").getDomAttribute("name"), typed);
    }
    if (visit.text().contains("Review refund")) {
      visit.follow("Review refund");
    }
    if (visit.evaluate("!!document.querySelector('form[data-interrupted]')")) {
      visit.click("main button:enabled");
      visit.awaitText("Finished");
      visit.open("/ordering-engine/orders");
    } else {
      visit.navigate(() -> visit.click("main button.primary"));
    }

    visit.navigate(visit.browser.navigate()::back);
    visit.navigate(
        visit.browser.navigate()::refresh); // as after the back/forward cache has expired

    assertThat(state(id)).isNotEqualTo(before);
    assertThat(visit.browser.getCurrentUrl()).contains("/act?");
    assertThat(visit.evaluate("!document.querySelector('main form')")).as(visit.text()).isTrue();
  }

  private List<?> state(OrderId id) {
    return List.of(engine.orders().find(id), engine.catalog().stockLevel(mug));
  }

  @Test
  void operatorTakesEveryTileFromRedToZero() throws IOException {
    Stream.of("paid cancelled", "paid shipped reversed", "paid refunded", "placed", "paid")
        .forEach(this::order);
    engine.catalog().setStockOnHand(mug, 1).orElseThrow();
    OrderingEventHandler failing =
        event -> {
          throw new IllegalStateException("the mail server is down");
        };
    MaintenanceSettings.of(engine.maintenance()).eventDelivery(Delivery.to(failing).attempts(1));
    var unused = engine.maintenance().runOnce(MaintenanceTask.EVENTS);
    CLOCK.advance(Duration.ofHours(2));
    assertThat(tiles(".is-problem")).isEqualTo(6);
    visit.screenshot("open-work-before");

    resolveInList("Stuck refunds");
    resolve("Reversed payments", "Write off");
    resolve("Refunded, not shipped", "Cancel order");
    resolve("Overdue orders", "Cancel order");
    openList("Stock shortages");
    visit.follow("Change stock");
    visit.fill("onHand", "20");
    visit.follow("Change stock");
    resolve("To ship", "Ship");
    resolveInList("Failed follow-up tasks");

    assertThat(tiles(".is-closed")).as(visit.text()).isEqualTo(9);
    assertThat(engine.audit().drifts()).isEmpty();
    visit.screenshot("open-work-after");
  }

  private int tiles(String style) {
    visit.open("/ordering-engine");
    return ((Number)
            visit.browser.executeScript(
                "return document.querySelectorAll('.tiles " + style + "').length"))
        .intValue();
  }

  private void openList(String tile) throws IOException {
    visit.open("/ordering-engine");
    visit.follow(tile);
    visit.screenshot("open-work-" + tile.split("\\W", 2)[0]);
  }

  private void resolve(String tile, String action) throws IOException {
    openList(tile);
    visit.follow(action);
    visit.follow(action);
    visit.screenshot("open-work-" + tile.split("\\W", 2)[0] + "-done");
  }

  private void resolveInList(String tile) throws IOException {
    openList(tile);
    visit.browser.executeScript("document.querySelector('main summary').click()");
    visit.navigate(() -> visit.click("main details button"));
  }
}

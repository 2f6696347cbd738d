package io.orderingengine.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Bean;

/**
 * Opens the pages of holds, terms and sales by product. Their pictures are saved in {@code target}.
 */
@Tag("everything")
final class BackOfficeInBrowserTest {
  private static final SettableClock CLOCK =
      SettableClock.at(Instant.parse("2026-03-01T15:00:00Z"));
  private static final List<String> NAMES =
      List.of(
          "Enamel mug",
          "Linen apron",
          "Cast-iron teapot",
          "Field notebook",
          "Gift card holder",
          "Poster");

  /** The shop's clock. */
  static class Time {
    @Bean
    Clock clock() {
      return CLOCK;
    }
  }

  private static Checkout tradeForAMonth(OrderingEngine engine) {
    ShopFixtures shop = ShopFixtures.over(engine);
    List<ProductOptionId> options =
        NAMES.stream().map(name -> shop.product(name, 2_00L * name.length(), 1_000).id()).toList();
    TaxRates rates = TaxRates.percentIncluded(19).percentFor(options.get(3), 7);
    Checkout cart = Checkout.by(shop.user("Ada Lovelace", 0).id()).addFee(Money.of(4_90));
    var random = new Random(1);
    for (int day = 0; day < 30; day++) {
      CLOCK.advance(Duration.ofDays(1));
      for (int left = 1 + random.nextInt(4); left > 0; left--) {
        ProductOptionId option = options.get(random.nextInt(options.size()));
        Order order =
            engine
                .orders()
                .place(cart.item(option, 1 + random.nextInt(4)).tax(rates))
                .orElseThrow();
        PaymentEvent payment = PaymentEvent.received("pi_" + order.id(), order.toPay());
        engine.payments().record(order.id(), payment).orElseThrow();
        engine.orders().ship(order.id()).orElseThrow();
        if (random.nextInt(12) == 0) {
          engine
              .orders()
              .grantRefund(
                  order.id(),
                  NewRefund.empty().item(ReturnedItem.toStock(option, 1)),
                  UUID.randomUUID().toString())
              .orElseThrow();
        }
      }
    }
    return cart.item(options.get(0), 12).metadata("address", "Ada Lovelace\n12 Mill Road");
  }

  @Test
  void wholesaleOrderIsHeldReleasedAndInvoiced() throws IOException {
    List<String> settings =
        List.of("--spring.datasource.url=jdbc:h2:mem:office", "--ordering-engine.jobs=false");
    try (var visit = new ConsoleVisit("/ordering-engine", settings, Time.class)) {
      Orders orders = visit.engine().orders();
      Checkout cart = tradeForAMonth(visit.engine());
      visit.browser.executeCdpCommand("Emulation.setScrollbarsHidden", Map.of("hidden", true));
      visit.open("/ordering-engine/reports");
      visit.awaitText("Sales by product");
      visit.assertFitsBothWidths("office-reports");

      OrderId id = orders.place(cart.hold("credit-check")).orElseThrow().id();
      visit.open("/ordering-engine/act?do=accept&id=" + id);
      visit.fill("days", "30");
      visit.assertFitsBothWidths("office-accept");
      visit.follow("Allow shipping unpaid");
      visit.follow("Hold");
      visit.fill("name", "Wrong address");
      visit.assertFitsBothWidths("office-hold");
      visit.follow("Hold");
      visit.assertFitsBothWidths("office-held");
      visit.open("/ordering-engine");
      visit.assertFitsBothWidths("office-overview");
      visit.follow("On hold");
      visit.assertFitsBothWidths("office-holds");
      visit.follow("" + id);
      visit.follow("Release");
      visit.assertFitsBothWidths("office-release");
      visit.follow("Release");
      assertThat(orders.find(id).orElseThrow().holds()).containsExactly("wrong-address");

      orders.releaseHold(id, "wrong-address").orElseThrow();
      OrderId cash = orders.acceptUnpaid(orders.place(cart).orElseThrow().id()).orElseThrow().id();
      visit.open("/ordering-engine/packing-slips");
      orders.ship(cash).orElseThrow();
      visit.navigate(visit.browser.navigate()::refresh);
      visit.assertFitsBothWidths("office-slips");
      visit.press("Ship 1 order");
      visit.awaitText("Finished.");

      CLOCK.advance(Duration.ofDays(31));
      visit.open("/ordering-engine/open-invoices");
      visit.assertFitsBothWidths("office-invoices");
      assertThat(visit.text()).contains("Overdue", "On delivery");
      assertThat(visit.browser.manage().logs().get("browser").getAll()).isEmpty();
    }
  }
}

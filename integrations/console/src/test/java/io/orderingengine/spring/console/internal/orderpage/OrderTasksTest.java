package io.orderingengine.spring.console.internal.orderpage;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.user.UserId;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests everyday tasks that move no money: shipping, replacing, correcting and finding. */
final class OrderTasksTest {
  private final ConsoleFixture console = new ConsoleFixture();
  private final OrderingEngine engine = console.engine;
  private final UserId jose = console.customer("José García", 9_000);
  private final ProductOptionId mug = console.mug(100);

  private Order buy(Checkout cart) {
    return engine.orders().checkout(cart).orElseThrow();
  }

  private Order buyMugs() {
    return buy(Checkout.by(jose).item(mug, 3).metadata("address", "<i>Mill Road</i>"));
  }

  private String open(Order order, String action) throws Exception {
    return console.page(linkOf(console.orderPage(order.id()), action + "<"));
  }

  @ParameterizedTest
  @CsvSource({"1Z999AA1, 1z 999 AA1", "1Z 999 AA1, 1z999aa1", "1Z 999 AA1, 1Z9 99AA 1"})
  void shipmentTakesItsTrackingNumberAndIsFoundDespiteSpaces(String stored, String typed)
      throws Exception {
    Order order = buyMugs();
    String form = open(order, "Ship");
    assertThat(form).contains("&lt;i&gt;Mill Road");
    console.submitForm(form, "tracking", stored);

    assertThat(engine.orders().details(order.id()).orElseThrow().shipments())
        .map(Shipment::reference)
        .containsExactly(stored);
    assertThat(console.text("find?q=" + typed.replace(" ", "%20")))
        .contains("|Order " + order.id());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Garcia%20Jose", "garcia,%20jos", "Jose%20Garcia"})
  void customerIsFoundByWordsInAnySequence(String query) throws Exception {
    console.customer("Maria García", 0);
    assertThat(console.text("find?q=" + query)).contains("José García").doesNotContain("Maria");
  }

  @Test
  void customerWithACommonFamilyNameIsFound() throws Exception {
    for (int i = 0; i < 1_000; i++) {
      console.advanceTime(Duration.ofSeconds(1));
      console.customer("Maria García", 0);
    }
    assertThat(console.text("find?q=Garcia%20Jose")).contains("José García");
  }

  @Test
  void cancellationListsOnlyTheRemainingUnits() throws Exception {
    Order order = buyMugs();
    engine
        .orders()
        .grantRefund(
            order.id(),
            NewRefund.empty().item(ReturnedItem.toStock(mug, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    assertThat(textOf(open(order, "Cancel order"))).contains("|2 × Mug|").doesNotContain("3 × Mug");
  }

  @Test
  void brokenItemIsReplacedAndRestockedOnlyAfterAWarning() throws Exception {
    Order order = buyMugs();
    engine.orders().ship(order.id()).orElseThrow();
    String units = "shipped-" + order.items().get(0).id();
    String replacement = "replacement-" + units;
    String warning = console.submitForm(open(order, "Exchange"), units, "1", replacement, "" + mug);
    assertThat(warning).contains("The old units go back on sale.");

    String form = console.submitForm(warning, replacement, "" + mug, "restock", "false");
    assertThat(textOf(console.submitForm(form, replacement, "" + mug, "restock", "false")))
        .contains("|1 exchanged for Mug|", "|Replaces Mug, at no charge|1 to ship|");
    assertThat(engine.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(996);
  }

  @Test
  void metadataIsCorrectedWithoutLoggingItsValues() throws Exception {
    Order order = engine.orders().ship(buyMugs().id()).orElseThrow();
    String form = open(order, "Edit details");
    assertThat(console.submitForm(form, "value-address", "x".repeat(501)))
        .contains("at most 500 characters", "x".repeat(501));
    assertThat(console.submitForm(form, "newValue", "lost")).contains("A new field needs");
    console.submitForm(form, "value-address", "", "newKey", "phone", "newValue", "0113\r\n496");

    assertThat(engine.orders().metadata(order.id())).isEqualTo(Map.of("phone", "0113\n496"));
    assertThat(console.text("actions")).contains("address, phone").doesNotContain("0113");
    assertThat(console.submitForm(form, "value-address", "old tab")).contains("out of date");
  }

  @Test
  void listAndExportTakeDatesInTheShopsTimeZone() throws Exception {
    console.advanceTime(
        Duration.between(console.clock.instant(), Instant.parse("2026-03-31T14:59:59Z")));
    Order march = buyMugs();
    console.advanceTime(Duration.ofSeconds(1));
    Order april = buyMugs();

    String list = console.page(linkOf(console.page("orders"), "Last month"));
    assertThat(textOf(list))
        .contains("|" + march.id() + "|")
        .doesNotContain("|" + april.id() + "|");
    assertThat(console.export(list, "orders.csv").lines().skip(1))
        .singleElement()
        .asString()
        .startsWith(march.id() + ",");
    assertThat(console.page("orders.csv?first=2026-04-01").lines().skip(1))
        .singleElement()
        .asString()
        .startsWith(april.id() + ",");
    assertThat(console.text("orders?first=2026-04-02&last=2026-04-01"))
        .contains("earlier date first");
    assertThat(console.send(get("/ordering-engine/orders.csv?last=31.3.26")).getStatus())
        .isEqualTo(400);
  }
}

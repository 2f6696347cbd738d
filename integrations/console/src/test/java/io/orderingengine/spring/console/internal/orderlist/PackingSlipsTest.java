package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PackingSlipsTest {
  private static final List<String> KEYS =
      List.of("name", "street", "floor", "zip", "city", "country");

  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture shop =
      ConsoleFixture.withRules(store, new ActionRules(Money.ZERO, null, Set.of(), KEYS));
  private final Orders orders = shop.engine.orders();
  private final ProductOptionId mug =
      shop.engine
          .catalog()
          .add(
              NewProduct.named("Mug")
                  .option(NewProductOption.only(Money.of(50), 1_000).externalId("MUG-1")))
          .orElseThrow()
          .onlyOption()
          .id();
  private final Checkout cart =
      Checkout.by(shop.customer("Ada", 100_000))
          .item(mug, 4)
          .metadata("city", "Leeds")
          .metadata("country", "UK")
          .metadata("name", "<b>Ada</b>")
          .metadata("risk", "high")
          .metadata("street", "12 Mill Road")
          .metadata("zip", "LS1");

  private OrderId partlyShipped() {
    OrderId id = orders.checkout(cart).orElseThrow().id();
    orders.ship(id, NewShipment.of(mug, 3), "parcel").orElseThrow();
    return id;
  }

  @Test
  void slipsHaveAddressSkusUnitsLeftAndAmountToCollect() throws Exception {

    OrderId partly = partlyShipped();
    OrderId invoice = orders.place(cart.fromBalance(Money.of(30))).orElseThrow().id();
    orders.acceptUnpaid(invoice).orElseThrow();
    OrderId unpaid = orders.place(cart).orElseThrow().id();

    String page = shop.page(linkOf(shop.page(Addresses.TO_SHIP), "Packing slips"));

    assertThat(page).doesNotContain("<nav", "<b>Ada").contains("dir=\"auto\">12 Mill Road");
    assertThat(page.substring(page.indexOf("class=\"slip\""))).doesNotContain("<button");
    assertThat(textOf(page))
        .containsSubsequence(
            "|Order " + partly + "|",
            "|MUG-1|Mug|1|Order " + invoice + "|",
            "|Amount to collect: 170|",
            "|MUG-1|Mug|4|")
        .contains("|<b>Ada</b>|12 Mill Road|LS1|Leeds|UK|")
        .containsOnlyOnce("Amount to collect")
        .doesNotContain("Order " + unpaid + "|", "high", "more orders");
  }

  @Test
  void byDefaultSlipsAndTheExportHaveOnlyTheAddress() throws Exception {
    orders.checkout(cart.metadata("address", "Ada\n1 High Street")).orElseThrow();
    var defaults = new ConsoleFixture(store);

    assertThat(List.of(defaults.text("packing-slips"), defaults.page("orders.csv")))
        .allSatisfy(
            shown ->
                assertThat(shown)
                    .contains("1 High Street")
                    .doesNotContain("risk", "high", "Leeds", "console-address-keys"));
  }

  @Test
  void screenNamesTheOrdersWithoutAnAddress() throws Exception {
    OrderId first = partlyShipped();
    orders.checkout(cart.metadata("address", "1 High Street")).orElseThrow();
    OrderId blank = orders.checkout(cart.metadata("address", " \n")).orElseThrow().id();

    String page = new ConsoleFixture(store).page("packing-slips");

    assertThat(textOf(page.substring(0, page.indexOf("class=\"slip\""))))
        .contains("no address: " + first + ", " + blank + ".", "console-address-keys");
    assertThat(page).contains("unprinted\">No address").doesNotContain("Leeds");
  }

  @Test
  void orderPageListsTheAddressFirst() throws Exception {
    String page = shop.orderPage(partlyShipped());

    assertThat(textOf(page)).containsSubsequence("|name|", "|street|", "|city|", "|risk|");
    assertThat(page).contains("dir=\"auto\">12 Mill Road");
  }

  @Test
  void fullPageTakesFourQueriesAndOffersTheRest() throws Exception {
    List<OrderId> ids =
        Stream.generate(() -> orders.checkout(cart).orElseThrow().id()).limit(101).toList();

    store.failQueriesAfter(4);
    String first = shop.page("packing-slips");
    store.failQueriesAfter(4);
    String rest = shop.text(linkOf(first, "Next slips"));

    assertThat(textOf(first))
        .contains("Packing slips: 100", "There are more orders", "|Order " + ids.get(99) + "|");
    assertThat(rest)
        .contains("Packing slips: 1|", "|Order " + ids.get(100) + "|")
        .doesNotContain("Next slips");
  }

  @Test
  void slipsRequireTheRoleToView() throws Exception {
    shop.user = "kim";
    shop.role = "ADMIN";
    assertThat(shop.text("packing-slips")).contains("Packing slips: 0");
    shop.role = "CUSTOMER";
    assertThat(shop.send(get("/ordering-engine/packing-slips")).getStatus()).isEqualTo(403);
  }

  @Test
  void exportHasTheUnitsLeft() throws Exception {
    partlyShipped();

    assertThat(shop.exported("Items")).isEqualTo("4 × Mug");
    assertThat(shop.page("orders.csv")).contains(",\"1 × Mug\"");
  }

  @ParameterizedTest
  @CsvSource({"en, Skipped", "ko, 건너뜀"})
  void formShipsOnlyTheOrdersThatAreStillAsPrinted(String language, String skipped)
      throws Exception {
    shop.language = language;
    OrderId packed = partlyShipped();
    OrderId moved = orders.checkout(cart).orElseThrow().id();
    String printed = shop.page("packing-slips");
    orders.changeMetadata(moved, Map.of("city", "York")).orElseThrow();
    OrderId late = orders.checkout(cart).orElseThrow().id();

    String result = textOf(shop.submitForm(printed));

    assertThat(result).contains("|" + skipped + "|1|", "|" + moved + "|");
    assertThat(Stream.of(packed, moved, late).map(id -> orders.find(id).orElseThrow().state()))
        .containsExactly(
            OrderState.SHIPPED, OrderState.AWAITING_SHIPMENT, OrderState.AWAITING_SHIPMENT);
    assertThat(textOf(shop.submitForm(printed))).isEqualTo(result);
  }

  @Test
  void formRequiresOrdersAndTheRightToShip() throws Exception {
    assertThat(shop.page("packing-slips")).doesNotContain("<form");
    partlyShipped();
    assertThat(shop.page("packing-slips")).contains("<form");

    var hidden = new ActionRules(Money.ZERO, null, Set.of("ship"), KEYS);
    assertThat(ConsoleFixture.withRules(store, hidden).page("packing-slips"))
        .contains("MUG-1")
        .doesNotContain("<form");
    shop.user = "kim";
    shop.role = "ADMIN";
    assertThat(shop.page("packing-slips")).contains("MUG-1").doesNotContain("<form");
  }
}

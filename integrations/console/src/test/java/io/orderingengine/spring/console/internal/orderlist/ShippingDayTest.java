package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.Shipment;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.ExportedTable;
import io.orderingengine.user.NewUser;
import io.orderingengine.value.Money;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.util.HtmlUtils;

/** Tests what can happen between printing the slips of three orders and shipping them. */
final class ShippingDayTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final Orders orders = shop.engine.orders();
  private final Catalog catalog = shop.engine.catalog();
  private final ProductOptionId mug = shop.mug(50);
  private final Checkout cart = Checkout.by(shop.customer("Ada", 10_000)).item(mug, 1);
  private final OrderId first = buy();
  private final OrderId second = buy();
  private final OrderId third = buy();

  private OrderId buy() {
    shop.advanceTime(Duration.ofSeconds(1));
    return orders.checkout(cart).orElseThrow().id();
  }

  private String form(String page) {
    return shop.page(page.replace("IDS", first + "_" + second + "_" + third));
  }

  private List<OrderId> shipped() {
    return Stream.of(first, second, third)
        .filter(id -> !orders.details(id).orElseThrow().shipments().isEmpty())
        .toList();
  }

  private long onHand() {
    return catalog.stockLevel(mug).orElseThrow().onHand();
  }

  @ParameterizedTest
  @ValueSource(strings = {"packing-slips", "act?do=ship-orders&page=IDS"})
  void ordersThatACountHasSentBackAreSkippedWithTheReason(String page) throws Exception {
    String form = form(page);
    catalog.setStockOnHand(mug, 1).orElseThrow();

    String result = textOf(shop.submitForm(form, "tracking-" + third, "1Z3"));

    assertThat(onHand()).isZero();
    assertThat(shipped()).containsExactly(first);
    assertThat(result)
        .contains("|" + second + "|Waiting for stock|It waits for stock.")
        .containsSubsequence("|" + third + "|Waiting for stock|It waits for stock.", "1Z3");
  }

  @Test
  void formOfOneOrderDoesNotShipUnitsThatACountHasMissed() throws Exception {
    String form = form("act?do=ship&id=" + third);
    catalog.setStockOnHand(mug, 0).orElseThrow();

    String result = textOf(shop.submitForm(form, "tracking", "1Z3"));

    assertThat(onHand()).isZero();
    assertThat(result).contains("Nothing was changed. Units wait for stock.");
  }

  @Test
  void scriptCanStillReportAParcelWhoseDeliveryIsNotCounted() throws Exception {
    catalog.setStockOnHand(mug, 0).orElseThrow();

    shop.send(post("/ordering-engine/act?do=ship&id=" + third));

    assertThat(shipped()).containsExactly(third);
  }

  @Test
  void orderThatAColleagueHasShippedIsNamedWithTheNumberThatWasNotStored() throws Exception {
    String form = form("packing-slips");
    orders.ship(first, NewShipment.ofRest().reference("1z-1"), "same").orElseThrow();
    orders.ship(second).orElseThrow();

    String page = shop.submitForm(form, "tracking-" + first, "1Z1", "tracking-" + second, "<b>1Z2");

    assertThat(textOf(page))
        .contains("|Shipped|1|Already done|1|Skipped|1|")
        .containsSubsequence("|" + second + "|Shipped|It was already shipped.", "<b>1Z2");
    assertThat(page).doesNotContain("<b>1Z2");
  }

  @Test
  void orderThatIsLeftOutIsNeitherShippedNorADuplicate() throws Exception {
    String result =
        shop.submitForm(
            form("packing-slips"),
            "omit-" + second,
            "on",
            "tracking-" + first,
            "1Z1",
            "tracking-" + second,
            "1Z1");

    assertThat(shipped()).containsExactly(first, third);
    assertThat(textOf(result)).contains("|" + second + "|To ship|You left it out.");
  }

  @Test
  void slipsThatAreLoadedAgainShipOnlyWhatIsStillAsPrinted() throws Exception {
    Matcher address = Pattern.compile("data-address=\"([^\"]*)").matcher(form("packing-slips"));
    assertThat(address.find()).isTrue();
    orders.changeMetadata(second, Map.of("address", "York")).orElseThrow();
    OrderId late = buy();

    String again = shop.page(HtmlUtils.htmlUnescape(address.group(1)));
    String result = textOf(shop.submitForm(again));

    assertThat(textOf(again))
        .contains("Ship 2 orders", "|" + second + "|Its address has changed")
        .doesNotContain("York", "Order " + late + "|");
    assertThat(result).contains("|" + second + "|To ship|Its address has changed");
    assertThat(shipped()).containsExactly(first, third);
    assertThat(shop.text(linkOf(again, "Slips of the orders")))
        .contains("York", "Order " + late + "|");
  }

  @ParameterizedTest
  @ValueSource(strings = {"packing-slips", "act?do=ship-orders&page=ID"})
  void refundThatIsSentMeanwhileStopsNoParcel(String page) throws Exception {
    OrderId id = shop.payByCard(cart.item(mug, 2), "pi").id();
    orders.grantRefund(id, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), "k").orElseThrow();
    String form = form(page.replace("ID", "" + id));
    long version = orders.find(id).orElseThrow().version();
    shop.engine
        .payments()
        .recordManualRefund(shop.engine.payments().pendingRefunds(id).get(0).id())
        .orElseThrow();
    orders.refundGoodwill(id, Money.of(1)).orElseThrow();
    assertThat(orders.find(id).orElseThrow().version()).isGreaterThan(version);

    shop.submitForm(form, "tracking-" + id, "1Z4");

    assertThat(orders.details(id).orElseThrow().shipments())
        .map(Shipment::reference)
        .containsExactly("1Z4");
  }

  @Test
  void resultNamesTheChangeThatStopsAParcel() throws Exception {
    String form = form("packing-slips");
    orders.changeMetadata(first, Map.of("street", "1 Dock Lane")).orElseThrow();
    orders.exchange(second, ReturnedItem.toStock(mug, 1), shop.mug(50), "swap").orElseThrow();
    orders.cancel(third).orElseThrow();

    assertThat(textOf(shop.submitForm(form)))
        .contains(
            first + "|To ship|Its address has",
            second + "|To ship|Its units have",
            third + "|Cancelled|Its state");
    assertThat(shipped()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void paymentStopsOnlyAParcelWhoseSlipNamesAnAmount(boolean isInvoice) throws Exception {
    OrderId id = orders.place(cart).orElseThrow().id();
    (isInvoice ? orders.acceptOnTerms(id, 30) : orders.acceptUnpaid(id)).orElseThrow();
    String form = form("packing-slips");
    shop.engine.payments().recordTransfer(id, "bank", Money.of(50)).orElseThrow();

    shop.submitForm(form);

    assertThat(orders.details(id).orElseThrow().shipments()).hasSize(isInvoice ? 1 : 0);
  }

  @Test
  void slipsCellsAreLabelledForAPhone() {
    assertThat(form("packing-slips")).contains("data-label=\"SKU\"", "data-label=\"Quantity\"");
  }

  @Test
  void activityLogNamesTheFilterInWords() throws Exception {
    shop.submitForm(form("act?do=cancel-orders&state=AWAITING_SHIPMENT&option=" + mug));

    assertThat(shop.text("actions")).contains("|Mug|", "|To ship|").doesNotContain("AWAITING");
  }

  @Test
  void damagedAddressOfSlipsHasNoForm() {
    assertThat(form("packing-slips?printed=x")).contains("damaged").doesNotContain("<form");
  }

  @ParameterizedTest
  @ValueSource(strings = {"option", "product"})
  void shortDeliveryLeadsToTheWithdrawalAndThenToTheMissingUnits(String filter) throws Exception {
    catalog.setStockLevel(mug, 0, 3, null).orElseThrow();
    catalog.setStockOnHand(mug, 2).orElseThrow();
    Object id = filter.equals("option") ? mug : catalog.findOption(mug).orElseThrow().productId();

    String review = form(linkOf(form("orders?" + filter + "=" + id), "Refund only these units"));
    assertThat(textOf(review)).doesNotContain("Refund 3 orders");
    String missing =
        shop.reviewAndSubmit(form(linkOf(review, "Change incoming units")), "incoming", "0");
    shop.submitForm(missing);

    assertThat(textOf(missing)).contains("Refund 1 order");
    assertThat(catalog.stockLevel(mug)).contains(new StockLevel(mug, 2, 2, 0, 0));
  }

  @Test
  void exportsTellWaitingOrdersFromThoseToShip() throws Exception {
    catalog.setStockOnHand(mug, 2).orElseThrow();

    assertThat(ExportedTable.of(shop, "orders.csv?state=WAITING_FOR_STOCK").column("Status"))
        .containsExactly("Waiting for stock");
    assertThat(ExportedTable.of(shop, "orders.csv").column("Status"))
        .containsExactly("Waiting for stock", "To ship", "To ship");
  }

  @Test
  void searchFindsATrackingNumberWithoutItsHyphens() {
    orders.ship(first, NewShipment.ofRest().reference("6012-3456-7890"), "k").orElseThrow();

    assertThat(form("find?q=601234567890")).contains("Order " + first);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "G. Hopper <Grace@example.org>",
        "\"Hopper, G.\" <grace@example.org>;",
        "<grace@example.org>",
        "mailto:grace@example.org"
      })
  void searchFindsAnAddressAsAMailProgramCopiesIt(String pasted) throws Exception {
    shop.engine.users().register(NewUser.named("Amazing").email("grace@example.org")).orElseThrow();

    assertThat(
            form("find?q=" + URLEncoder.encode(pasted, StandardCharsets.UTF_8).replace("+", "%20")))
        .contains("Amazing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"products", "products?stock=low"})
  void productListShowsThatAStockIsOnlyIncoming(String list) {
    catalog.setStockLevel(mug, 4, 0, null).orElseThrow();
    assertThat(form(list)).doesNotContain("ncoming");

    catalog.setStockLevel(mug, 4, 2, null).orElseThrow();
    assertThat(textOf(form(list))).contains("|Stock|Incoming|", "|Mug|For sale|50|1|3|2|");

    catalog.setStockLevel(mug, 0, 7, null).orElseThrow();
    assertThat(textOf(form(list))).contains("|Mug|Only incoming|50|1|4|7|");
  }
}

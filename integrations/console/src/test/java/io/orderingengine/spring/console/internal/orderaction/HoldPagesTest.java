package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the console's pages and actions for orders that have holds. */
final class HoldPagesTest {
  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = new ConsoleFixture(store);
  private final Orders orders = shop.engine.orders();
  private final ProductOptionId mug = shop.mug(50);
  private final Checkout cart = Checkout.by(shop.customer("Ada", 10_000)).item(mug, 2);
  private final Order order = shop.payByCard(cart, "pi");
  private final OrderId id = order.id();

  private String form(String link) {
    return shop.page(linkOf(shop.orderPage(id), link));
  }

  private int script(ConsoleFixture console, String fields) throws Exception {
    return console.send(post("/ordering-engine/act?" + fields + "&id=" + id)).getStatus();
  }

  private ConsoleFixture hiding(String code) {
    return ConsoleFixture.withRules(
        store, new ActionRules(Money.ZERO, null, Set.of(code), List.of()));
  }

  @Test
  void eachHoldIsPlacedAndReleasedByItself() throws Exception {
    shop.submitForm(form("Hold"), "name", " Fraud review", "note", "<b>odd</b>");
    String held = shop.submitForm(form("Hold"), "name", "address");
    String half = shop.submitForm(form("Release"));

    assertThat(textOf(held)).contains("|On hold|", "|address, fraud-review|");
    assertThat(held).doesNotContain("do=ship", "<b>odd");
    assertThat(shop.find(order).holds()).containsExactly("fraud-review");
    assertThat(textOf(half)).contains("|On hold|");
    assertThat(textOf(shop.submitForm(form("Release"))))
        .contains("|To ship|", "|Ship|")
        .containsSubsequence(
            "Placed the hold “fraud-review”.|staff (console): <b>odd</b>",
            "Placed the hold “address”.",
            "Released the hold “address”.|staff (console)",
            "Released the hold “fraud-review”.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a,b", "<b>", "검토", "a-name-of-more-than-24-characters"})
  void invalidNameIsExplainedAtItsField(String name) throws Exception {
    assertThat(shop.submitForm(form("Hold"), "name", name))
        .contains("aria-invalid", "1 to 24 of the letters");
    assertThat(shop.find(order)).isEqualTo(order);
  }

  @Test
  void outdatedReleaseChangesNothing() throws Exception {
    orders.hold(id, "fraud").orElseThrow();
    String form = form("Release");
    orders.changeMetadata(id, Map.of("address", "York")).orElseThrow();

    assertThat(shop.submitForm(form)).contains("out of date");
    assertThat(shop.find(order).holds()).containsExactly("fraud");
  }

  @Test
  void endedOrdersOfferNeitherAction() {
    OrderId shipped = orders.ship(orders.checkout(cart).orElseThrow().id()).orElseThrow().id();
    OrderId topUp =
        shop.engine.balances().placeTopUp(order.userId(), Money.of(5), "k").orElseThrow().id();
    orders.hold(id, "fraud").orElseThrow();
    orders.cancel(id).orElseThrow();

    assertThat(List.of(id, shipped, topUp))
        .map(shop::orderPage)
        .allSatisfy(page -> assertThat(page).doesNotContain("do=hold", "do=release", "On hold"));
  }

  @Test
  void overviewLeadsToTheHeldOrdersOldestFirst() throws Exception {
    assertThat(shop.page("")).doesNotContain("On hold");
    orders.hold(id, "fraud").orElseThrow();
    shop.advanceTime(Duration.ofSeconds(1));
    OrderId newer = orders.checkout(cart.hold("release-day")).orElseThrow().id();

    String overview = shop.page("");

    assertThat(textOf(overview)).contains("|To ship|0|", "|On hold|2|");
    assertThat(overview).contains("orders?state=ON_HOLD");
    assertThat(shop.text("orders?state=ON_HOLD"))
        .containsSubsequence("|" + id + "|", "fraud", "|" + newer + "|", "release-day");
    assertThat(shop.text("packing-slips")).contains("Packing slips: 0");
    assertThat(shop.exported("Status")).isEqualTo("On hold");
    assertThat(shop.exported("Left to ship")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ON_HOLD", "REFUNDED", "PAYMENT_REVERSED"})
  void onlyAParcelThatHasLeftIsRecorded(OrderState state) throws Exception {
    String slips = shop.page("packing-slips");
    orders.hold(id, "fraud").orElseThrow();
    if (state == OrderState.REFUNDED) {
      orders.refundGoodwill(id, Money.of(100)).orElseThrow();
    } else if (state == OrderState.PAYMENT_REVERSED) {
      shop.engine
          .payments()
          .record(id, PaymentEvent.reversed("pi", "dp", Money.of(100)))
          .orElseThrow();
    }
    Order held = shop.find(order);

    assertThat(held.state()).isEqualTo(state);
    assertThat(List.of(shop.orderPage(id), shop.page("refunded-unshipped-orders")))
        .allSatisfy(page -> assertThat(page).doesNotContain("do=ship"));
    assertThat(shop.text("orders")).contains("|On hold|", "fraud");
    assertThat(shop.text("act?do=ship&id=" + id)).contains("It is on hold.");
    assertThat(shop.text("act?do=ship-orders&page=" + id)).contains("It is on hold.");
    assertThat(shop.submitForm(slips)).contains("It is on hold.");
    assertThat(script(shop, "do=ship")).isEqualTo(409);
    script(shop, "do=ship-orders&confirmed=true&orders=" + id + "." + held.version() + ".0");
    assertThat(shop.find(order)).isEqualTo(held);

    assertThat(shop.submitForm(form("Parcel has already left"))).contains("Units shipped: 2.");
    assertThat(shop.find(order).holds()).containsExactly("fraud");
  }

  @Test
  void holdIsNotMistakenForAReversedPayment() {
    orders.hold(id, "fraud").orElseThrow();

    assertThat(List.of(shop.orderPage(id), form("Cancel order"), form("Parcel has already left")))
        .allSatisfy(page -> assertThat(page).doesNotContain("was reversed", "stays due"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cancel-orders", "refund-orders", "refund-units"})
  void bulkRefundsIncludeHeldOrders(String action) throws Exception {
    orders.hold(id, "fraud").orElseThrow();

    shop.performAction("act?do=" + action + "&option=" + mug);

    assertThat(shop.find(order).heldFromProviders()).isEqualTo(Money.ZERO);
  }

  @ParameterizedTest
  @CsvSource({"hold, hold&name=other", "release, release&name=fraud", "ship, already-left"})
  void actionCanBeHidden(String hidden, String action) throws Exception {
    Order held = orders.hold(id, "fraud").orElseThrow();

    assertThat(hiding(hidden).orderPage(id)).doesNotContain("do=" + action.split("&", 2)[0]);
    assertThat(script(hiding(hidden), "do=" + action)).isEqualTo(400);
    assertThat(shop.find(order)).isEqualTo(held);
  }
}

package io.orderingengine.spring.console.internal.catalog;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;

import io.orderingengine.catalog.Catalog;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the console of a shop that has announced 10 records, and has none on the shelf. */
final class PreOrderPagesTest {
  private static final String TO_SHIP = "orders?state=AWAITING_SHIPMENT";

  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Catalog catalog = shop.engine.catalog();
  private final UserId ada = shop.customer("Ada", 0);
  private final ProductOptionId lp = announced("LP", 10);
  private final ProductOptionId mug = shop.mug(10_00);
  private int payments;

  private ProductOptionId announced(String name, long units) {
    NewProduct product = NewProduct.named(name, Money.of(28_00), 0);
    ProductOptionId id = catalog.add(product).orElseThrow().onlyOption().id();
    return catalog.adjustIncoming(id, units, name).orElseThrow().id();
  }

  private Order paid(ProductOptionId... options) {
    shop.advanceTime(Duration.ofSeconds(1));
    Checkout cart = Checkout.by(ada);
    for (ProductOptionId option : options) {
      cart = cart.item(option, 1);
    }
    return shop.payByCard(cart, "pi_" + ++payments);
  }

  private static String cell(Order order) {
    return "|" + order.id() + "|";
  }

  private StockLevel level() {
    return catalog.stockLevel(lp).orElseThrow();
  }

  @Test
  void everyWayToTheWarehouseLeavesWaitingOrdersOut() throws Exception {
    Order waiting = paid(lp, mug);
    Order ready = paid(mug);

    String list = shop.page(TO_SHIP);

    assertThat(textOf(list))
        .contains("Orders to ship: 1|", cell(ready))
        .doesNotContain(cell(waiting));
    assertThat(textOf(shop.page(""))).contains("|To ship|1|", "|Waiting for stock|1|");
    assertThat(textOf(shop.page(linkOf(list, "Packing slips"))))
        .contains("Ship 1 order")
        .doesNotContain("LP");
    assertThat(shop.page("orders.csv?state=AWAITING_SHIPMENT"))
        .contains("Mug")
        .doesNotContain("LP");
    assertThat(textOf(shop.page(linkOf(list, "Waiting for stock"))))
        .contains(cell(waiting))
        .doesNotContain(cell(ready));

    String review = shop.page("act?do=ship-orders&page=" + waiting.id() + "_" + ready.id());
    assertThat(textOf(review)).contains("It waits for stock.");
    shop.submitForm(review);
    assertThat(shop.find(ready).state()).isEqualTo(OrderState.SHIPPED);
    assertThat(shop.find(waiting).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void countOfTheFirstPageContinuesBehindManyWaitingOrders() throws Exception {
    catalog.adjustIncoming(lp, 1_100, "more").orElseThrow();
    Stream.generate(() -> paid(lp)).limit(1_100).forEach(order -> {});
    List<Order> ready = Stream.generate(() -> paid(mug)).limit(60).toList();
    Order shipsLater = paid(lp, mug);
    Order shippedEarly = paid(lp, mug);
    shop.engine.orders().ship(shippedEarly.id(), NewShipment.of(lp, 1), "early").orElseThrow();

    String first = shop.page(TO_SHIP);

    assertThat(textOf(first))
        .contains("Orders to ship: 61|", cell(ready.get(49)))
        .doesNotContain(cell(ready.get(50)));
    assertThat(textOf(shop.page(linkOf(first, "More"))))
        .contains("Orders to ship: 61|", cell(ready.get(59)), cell(shippedEarly))
        .doesNotContain(cell(shipsLater));
    assertThat(textOf(shop.page(""))).contains("|To ship|61|", "|Waiting for stock|1,000+|");
  }

  @Test
  void orderPageNamesTheWaitingLineAndShipsTheOthers() throws Exception {
    ProductOptionId single = announced("Single", 5);
    Order order = paid(lp, single);
    paid(single);
    catalog.adjustStock(single, 1).orElseThrow();

    String page = shop.orderPage(order.id());

    assertThat(textOf(page))
        .contains("|Waiting for stock|", "To pack: 1 × Single|")
        .containsSubsequence("|LP|", "|1 waiting for stock|", "|Single|", "|1 to ship|");
    shop.performAction("act?do=ship&id=" + order.id());
    assertThat(shop.find(order).items()).map(OrderItem::toShip).containsExactly(1L, 0L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "AWAITING_SHIPMENT", "WAITING_FOR_STOCK"})
  void bulkRefundFindsAllWaitingOrdersAndLeavesTheShelfEmpty(String state) throws Exception {
    paid(lp);
    paid(lp, mug);

    String done = shop.performAction("act?do=refund-units&option=" + lp + "&state=" + state);

    assertThat(textOf(done)).contains("|Refunded|2|Total refund|$56.00|");
    assertThat(level()).isEqualTo(new StockLevel(lp, 0, 0, 8, 0));
  }

  @Test
  void shortDeliveryIsReviewedAndItsRestWithdrawn() throws Exception {
    List<Order> orders = Stream.generate(() -> paid(lp)).limit(4).toList();
    String form = shop.page("act?do=stock&id=" + lp);
    assertThat(textOf(form))
        .contains("|On hand|0|Incoming|10|Reserved|4|Available|6|", "Do not count the 10");

    String review = shop.submitForm(form, "onHand", "3");
    assertThat(textOf(review))
        .contains("3 of the 10 incoming units count as arrived. 7 stay expected and on sale.");
    assertThat(level().onHand()).isZero();
    String option = shop.submitForm(review);
    assertThat(option).contains("Incoming units that have arrived: 3.");
    assertThat(shop.text(TO_SHIP))
        .contains("Orders to ship: 3|")
        .doesNotContain(cell(orders.get(3)));

    review = shop.submitForm(shop.page(linkOf(option, "Change incoming units")), "incoming", "0");
    assertThat(textOf(review)).contains("7 → 0", "6 → 0", "a shortage of 1 sold");
    shop.submitForm(review);
    assertThat(level()).isEqualTo(new StockLevel(lp, 3, 4, 0, 1));
    assertThat(shop.text("shortages")).contains("|LP|");
  }

  @Test
  void formThatAnArrivalHasOutdatedChangesNothing() throws Exception {
    String review = shop.submitForm(shop.page("act?do=incoming&id=" + lp), "incoming", "12");
    catalog.adjustStock(lp, 10).orElseThrow();

    assertThat(shop.send(ConsoleFixture.form(review)).getStatus()).isEqualTo(409);
    assertThat(level().incoming()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-1", "2.5", "many", "", "99999999999999999"})
  void badNumberChangesNothing(String typed) throws Exception {
    String page = shop.submitForm(shop.page("act?do=incoming&id=" + lp), "incoming", typed);

    assertThat(page.contains("problem") ? page : shop.submitForm(page)).contains("problem");
    assertThat(level().incoming()).isEqualTo(10);
  }

  @ParameterizedTest
  @ValueSource(strings = {"stock", "incoming"})
  void actionCanBeHidden(String code) throws Exception {
    var rules = new ActionRules(Money.ZERO, null, Set.of(code), List.of());
    ConsoleFixture other = ConsoleFixture.withRules(InMemoryStore.create(), rules);
    ProductOptionId id = other.mug(5);

    assertThat(other.page("find?of=option&q=" + id)).doesNotContain("do=incoming");
    assertThat(other.send(get("/ordering-engine/act?do=incoming&id=" + id)).getStatus())
        .isEqualTo(400);
  }
}

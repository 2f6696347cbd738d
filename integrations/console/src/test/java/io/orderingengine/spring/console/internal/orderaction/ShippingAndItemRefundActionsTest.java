package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the console's actions for shipping orders and refunding items. */
final class ShippingAndItemRefundActionsTest {

  private static final String TO_SHIP = "orders?state=AWAITING_SHIPMENT";

  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final ProductOptionId mug = shop.mug(1_000);
  private final Checkout cart = Checkout.by(shop.customer("Ada", 1_000_000)).item(mug, 3);
  private final Order order = buy();
  private final long item = order.items().get(0).id();

  private Order buy() {
    return shop.engine.orders().checkout(cart).orElseThrow();
  }

  private String form(String link) throws Exception {
    return shop.page(linkOf(shop.page("find?q=%23" + order.id()), link));
  }

  private OrderItem line() {
    return shop.find(order).items().get(0);
  }

  private long available() {
    return shop.engine.catalog().findOption(mug).orElseThrow().stock();
  }

  @Test
  void shippingListShowsCustomerAndUnshippedUnits() throws Exception {
    shop.engine
        .orders()
        .grantRefund(
            order.id(),
            NewRefund.empty().item(ReturnedItem.toStock(mug, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    assertThat(shop.text(TO_SHIP)).contains("|Orders to ship: 1|", "|Ada|2 × Mug|Ship|");

    assertThat(shop.performAction(linkOf(shop.page(TO_SHIP), "Ship<")))
        .contains("|Units shipped: 2.|", "|Orders to ship: 0|");
  }

  @Test
  void unshippedOrderCountIncludesOrdersOnAllPages() throws Exception {
    Stream.generate(this::buy).limit(60).forEach(each -> {});

    String first = shop.page(TO_SHIP);

    assertThat(List.of(first, shop.page(linkOf(first, "More"))))
        .allMatch(page -> page.contains("Orders to ship: 61<"));
  }

  @Test
  void partialShipmentIsAppliedOnceAndCanBeVoided() throws Exception {
    String form = form("Ship<");
    for (ConsoleFixture process : List.of(shop, ConsoleFixture.inDollars(store))) {
      assertThat(textOf(process.submitForm(form, "units-" + item, "1")))
          .contains("Units shipped: 1.");
    }
    assertThat(line().toShip()).isEqualTo(2);

    assertThat(textOf(shop.submitForm(form("Void shipment"))))
        .contains("saved", "|1 × Mug|Voided|");
    assertThat(line().toShip()).isEqualTo(3);
  }

  @Test
  void nothingIsShippedWhenQuantityIsInvalid() throws Exception {
    for (String units : List.of("0", "", "-1", "4", "x")) {
      assertThat(textOf(shop.submitForm(form("Ship<"), "units-" + item, units)))
          .as(units)
          .contains("Nothing was changed");
    }
    assertThat(shop.find(order)).isEqualTo(order);
  }

  @Test
  void bulkShipmentSkipsChangedAndUnselectedOrders() throws Exception {
    Order changed = buy();
    Order unselected = buy();
    String form =
        shop.page("act?do=ship-orders&order-%s=on&order-%s=on".formatted(order.id(), changed.id()));
    shop.engine.orders().changeMetadata(changed.id(), Map.of("address", "York")).orElseThrow();

    assertThat(textOf(shop.submitForm(form))).contains("|Shipped|1|Skipped|1|");
    assertThat(Stream.of(order, changed, unselected).map(each -> shop.find(each).state()))
        .containsExactly(
            OrderState.SHIPPED, OrderState.AWAITING_SHIPMENT, OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void orderIsUnchangedWhenFormIsPostedWithoutConfirmation() throws Exception {
    shop.engine.orders().ship(order.id(), NewShipment.of(mug, 1), "parcel").orElseThrow();
    Order before = shop.find(order);

    for (String form :
        List.of(
            form("Ship<"),
            form("Void shipment"),
            form("Refund"),
            shop.page("act?do=ship-orders&page=" + order.id()))) {
      assertThat(textOf(shop.submitForm(form, "confirmed", ""))).contains("Nothing was changed");
    }
    assertThat(shop.find(order)).isEqualTo(before);
  }

  @Test
  void orderCanBeShippedWithSingleHttpRequest() throws Exception {
    var request = post("/ordering-engine/act").param("do", "ship").param("id", "" + order.id());

    assertThat(shop.send(request).getStatus()).isEqualTo(303);
    assertThat(shop.find(order).state()).isEqualTo(OrderState.SHIPPED);
  }

  @Test
  void itemRefundIsAppliedOnceWhenSubmittedTwice() throws Exception {
    shop.engine.orders().ship(order.id()).orElseThrow();
    String[] typed = {"shipped-" + item, "2", "restock", "false", "note", "<깨짐> 💔"};
    String form = shop.review(form("Refund"), typed);

    for (ConsoleFixture process : List.of(shop, ConsoleFixture.inDollars(store))) {
      assertThat(textOf(process.submitForm(form, typed)))
          .contains("Refunded $20.00 to the customer's balance.", "staff (console): <깨짐> 💔");
    }
    assertThat(line().refunded()).isEqualTo(2);
    assertThat(available()).isEqualTo(997);
  }

  @Test
  void refundFormSeparatesShippedAndUnshippedUnits() throws Exception {
    shop.engine.orders().ship(order.id(), NewShipment.of(mug, 1), "parcel").orElseThrow();
    String form = form("Refund");
    assertThat(textOf(form))
        .contains("|Mug|$10.00 each|of 1 shipped|of 2 not shipped|up to $30.00|");

    shop.reviewAndSubmit(form, "unshipped-" + item, "1");

    assertThat(line().toShip()).isOne();
    assertThat(available()).isEqualTo(998);
  }

  @Test
  void noteIsNotTruncatedWhenOperatorNameIsLong() throws Exception {
    shop.user = "o".repeat(300);
    String field = "unshipped-" + item;

    assertThat(textOf(shop.reviewAndSubmit(form("Refund"), field, "1", "note", "n".repeat(201))))
        .contains("Nothing was changed. The note may have at most 200");
    assertThat(textOf(shop.reviewAndSubmit(form("Refund"), field, "1", "note", "n".repeat(200))))
        .contains("o (console): " + "n".repeat(200));
  }

  @Test
  void amountDueIsReducedWhenItemOfUnpaidOrderIsRefunded() throws Exception {
    Order unpaid = shop.engine.orders().place(cart).orElseThrow();
    shop.engine.orders().acceptUnpaid(unpaid.id()).orElseThrow();

    assertThat(
            shop.reviewAndSubmit(
                shop.page("act?do=refund-items&id=" + unpaid.id()),
                "unshipped-" + unpaid.items().get(0).id(),
                "1"))
        .contains("$10.00 of the refund reduced the amount due");
  }
}

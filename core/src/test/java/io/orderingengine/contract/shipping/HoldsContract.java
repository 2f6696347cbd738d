package io.orderingengine.contract.shipping;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.event.EventType;
import io.orderingengine.order.AlreadyReplaced;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.NothingToHold;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderOnHold;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TooManyHolds;
import io.orderingengine.order.UserOrders;
import io.orderingengine.order.WaitsForStock;
import io.orderingengine.value.KeyReused;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests holds, and parcels that ship only if they are ready. */
@Tag("storage")
abstract class HoldsContract extends AbstractInvoiceContract {
  private Order hold(String name) {
    return engine.orders().hold(order, name).orElseThrow();
  }

  private Order release(String name) {
    return engine.orders().releaseHold(order, name).orElseThrow();
  }

  private List<OrderId> ready() {
    return ids(engine.orders().readyToShip(OrderQuery.all(), PAGE));
  }

  private void assertCannotShip(String... holds) {
    var rejection = new OrderOnHold(order, List.of(holds));
    assertRejected(() -> engine.orders().ship(order), rejection);
    assertRejected(() -> engine.orders().ship(order, NewShipment.of(mug, 1), "held"), rejection);
  }

  @Test
  void orderShipsOnlyAfterItsLastHoldIsReleased() {
    assertThat(hold("review").state()).isEqualTo(OrderState.AWAITING_PAYMENT);
    assertThat(received("c", 1_000).state()).isEqualTo(OrderState.ON_HOLD);
    engine.orders().withReason("No house number").hold(order, "address").orElseThrow();
    reopen();

    assertCannotShip("address", "review");
    assertThat(release("address").holds()).containsExactly("review");
    assertCannotShip("review");
    assertThat(ready()).isEmpty();
    assertThat(inState(OrderState.AWAITING_SHIPMENT)).isEmpty();
    assertThat(inState(OrderState.ON_HOLD)).containsExactly(order);

    assertThat(release("review").state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(ready()).containsExactly(order);
    engine.orders().ship(order).orElseThrow();
    assertThat(events())
        .containsExactly(
            EventType.ORDER_PLACED,
            EventType.ORDER_HELD,
            EventType.ORDER_PAID,
            EventType.ORDER_RELEASED,
            EventType.ORDER_SHIPPED);
    assertThat(engine.orders().history(order))
        .filteredOn(entry -> entry.type().name().startsWith("HOLD"))
        .extracting(entry -> entry.type() + " " + entry.reference() + " " + entry.reason())
        .containsExactly(
            "HOLD_PLACED review null",
            "HOLD_PLACED address No house number",
            "HOLD_RELEASED address null",
            "HOLD_RELEASED review null");
  }

  @Test
  void repeatedCallsChangeNothingEvenAfterTheParcelHasLeft() {
    received("c", 1_000);
    Order held = hold("review");

    assertThat(hold("review")).isEqualTo(held);
    assertThat(release("other")).isEqualTo(held);
    engine.orders().ship(order, NewShipment.ofRest().alreadyLeft(), "left").orElseThrow();
    assertThat(hold("review").state()).isEqualTo(OrderState.SHIPPED);
    assertRejected(
        () -> engine.orders().hold(order, "late"), new NothingToHold(order, OrderState.SHIPPED));
  }

  @Test
  void cartsHoldIsInTheFirstCommitAndBelongsToItsKey() {
    Checkout cart = cart(ada, mug, 2).hold("review").hold("address").hold("review");
    order = engine.orders().checkout(cart, "key").orElseThrow().id();

    assertThat(current().version()).isOne();
    assertThat(current().state()).isEqualTo(OrderState.ON_HOLD);
    assertThat(events()).containsExactly(EventType.ORDER_PAID);
    assertThat(history())
        .startsWith(OrderHistoryType.PLACED)
        .contains(OrderHistoryType.HOLD_PLACED);
    assertCannotShip("address", "review");
    assertThat(engine.orders().checkout(cart, "key").wasReplayed()).isTrue();
    assertRejected(() -> engine.orders().checkout(cart(ada, mug, 2), "key"), new KeyReused("key"));
  }

  @Test
  void holdThatOvertakesAShipmentOrAPaymentStillStopsTheOrder() {
    try (OrderingEngine slow = overtakenBy(() -> hold("review"))) {
      assertThat(receive(slow, order, "c", 1_000).state()).isEqualTo(OrderState.ON_HOLD);
    }
    release("review");
    try (OrderingEngine slow = overtakenBy(() -> hold("address"))) {
      assertThat(slow.orders().ship(order).rejection())
          .contains(new OrderOnHold(order, List.of("address")));
    }
    assertThat(current().shippedAt()).isNull();
  }

  @Test
  void holdStopsUnitsThatAVoidedShipmentOrAnExchangeAdds() {
    received("c", 1_000);
    hold("review");
    NewShipment left = NewShipment.ofRest().alreadyLeft();
    long parcel = engine.orders().ship(order, left, "first").orElseThrow().id();

    engine.orders().voidShipment(order, parcel).orElseThrow();
    assertCannotShip("review");
    engine.orders().ship(order, left, "second").orElseThrow();
    engine.orders().exchange(order, ReturnedItem.toStock(mug, 1), mug, "broken").orElseThrow();
    assertThat(current().state()).isEqualTo(OrderState.ON_HOLD);
    assertCannotShip("review");
  }

  @Test
  void holdStopsAnOrderWhoseMoneyWasRefunded() {
    received("c", 1_000);
    hold("review");
    refund(1_000);

    assertThat(current().state()).isEqualTo(OrderState.REFUNDED);
    assertCannotShip("review");
  }

  @Test
  void heldOrderExpiresOrIsCancelledAndThenKeepsItsTime() {
    hold("review");
    clock.advance(UNPAID_FOR);
    assertThat(expire(engine)).isOne();
    Order expired = current();
    clock.advance(Duration.ofDays(1));
    assertThat(release("review")).isEqualTo(expired);

    order = engine.orders().checkout(cart(ada, mug, 2).hold("review")).orElseThrow().id();
    assertThat(cancel().state()).isEqualTo(OrderState.CANCELLED);
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  @Test
  void replacementInheritsTheHoldsUpToTheLimit() {
    IntStream.range(0, Order.MAX_HOLDS).forEach(i -> hold(("" + i).repeat(24)));
    var tooMany = new TooManyHolds(order);
    Checkout cart = cart(ada, mug, 1).replacing(order);

    assertRejected(() -> engine.orders().hold(order, "more"), tooMany);
    assertRejected(() -> engine.orders().place(cart.hold("more")), tooMany);
    assertThat(engine.orders().quotePlace(cart.hold("more")).problems()).containsExactly(tooMany);
    OrderId next = engine.orders().place(cart).orElseThrow().id();
    reopen();
    assertThat(engine.orders().find(next).orElseThrow().holds())
        .hasSize(Order.MAX_HOLDS)
        .isEqualTo(current().holds());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void holdsOfAReplacedOrderChangeOnItsSuccessor(boolean hasExpired) {
    hold("review");
    if (hasExpired) {
      clock.advance(UNPAID_FOR);
      expire(engine);
    }
    OrderId next = engine.orders().place(cart(ada, mug, 1).replacing(order)).orElseThrow().id();

    var replaced = new AlreadyReplaced(order, next);
    assertRejected(() -> engine.orders().releaseHold(order, "review"), replaced);
    assertRejected(() -> engine.orders().hold(order, "review"), replaced);
    assertThat(engine.orders().releaseHold(next, "review").orElseThrow().holds()).isEmpty();
  }

  @Test
  void customerSeesThatHerOrderIsHeldButNotWhy() {
    order = engine.orders().place(cart(ada, mug, 2).hold("fraud-cart"), "cart").orElseThrow().id();
    hold("fraud-review");
    hold("fraud-released");
    release("fraud-released");
    UserOrders hers = engine.orders().forUser(ada);

    List<?> views =
        List.of(
            hers.changeMetadata(order, Map.of("address", "here")).orElseThrow(),
            hers.pay(order, "pay").orElseThrow(),
            hers.pay(order, "pay").orElseThrow(),
            hers.find(order).orElseThrow(),
            hers.findByKey("cart").orElseThrow(),
            hers.page(OrderQuery.all(), PAGE).items(),
            hers.details(order).orElseThrow(),
            hers.history(order));

    assertThat(views).allSatisfy(view -> assertThat(view.toString()).doesNotContain("fraud"));
    assertThat(hers.pay(order, "pay").wasReplayed()).isTrue();
    assertThat(hers.find(order).orElseThrow().state()).isEqualTo(OrderState.ON_HOLD);
    assertThat(hers.cancel(order).orElseThrow().holds()).isEmpty();
    assertThat(current().holds()).containsExactly("fraud-cart", "fraud-review");
  }

  @Test
  void invalidNamesAreRefused() {
    for (String name : List.of("", "a,b", "Review", "a b", "x".repeat(25), "review\n")) {
      assertBadArgument(() -> engine.orders().hold(order, name), "name", "a-z");
      assertBadArgument(() -> engine.orders().releaseHold(order, name), "name", "a-z");
      assertBadArgument(() -> cart(ada, mug, 1).hold(name), "name", "a-z");
    }
  }

  @Test
  void parcelThatMustBeReadyShipsOnlyUnitsOnHand() {
    ProductOptionId lp = option(28, 4);
    OrderId held = engine.orders().checkout(cart(ada, lp, 1).hold("review")).orElseThrow().id();
    clock.advance(Duration.ofSeconds(1));
    order = engine.orders().checkout(cart(ada, lp, 3)).orElseThrow().id();
    engine.catalog().setStockOnHand(lp, 2).orElseThrow();
    NewShipment rest = NewShipment.ofRest().ifReady().reference("1Z");

    assertRejected(
        () -> engine.orders().ship(order, rest, "all"), new WaitsForStock(order, lp, 3, 1));
    assertThat(engine.orders().waitingUnits(held)).as("the held order keeps its place").isEmpty();
    NewShipment one = NewShipment.of(lp, 1).ifReady();
    engine.orders().ship(order, one, "one").orElseThrow();
    assertThat(engine.orders().ship(order, one, "one").wasReplayed()).isTrue();
    assertRejected(
        () -> engine.orders().ship(order, one, "two"), new WaitsForStock(order, lp, 1, 0));
    assertThat(engine.catalog().stockLevel(lp).orElseThrow().onHand()).isOne();

    engine.orders().ship(order, rest.alreadyLeft(), "left").orElseThrow();
    assertThat(current().state()).isEqualTo(OrderState.SHIPPED);
  }
}

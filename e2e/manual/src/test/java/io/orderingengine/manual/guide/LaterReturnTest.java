package io.orderingengine.manual.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.manual.JdbiShop;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderLine;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.order.TooMuchRefunded;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.testing.ShopFixtures;
import io.orderingengine.user.User;
import io.orderingengine.value.Money;
import io.orderingengine.value.RejectedException;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the manual's advice that moves money, and then returns the goods. Most orders also have
 * chairs, so that the order's payment does not limit the table's refund.
 */
final class LaterReturnTest {
  private static final long TABLE = 11_900;
  private static final long CHAIRS = 4 * 2_380;
  private static final long DELIVERY = 595;

  private final JdbiShop application = new JdbiShop();
  private final Jdbi jdbi = application.jdbi;
  private final OrderingEngine engine = application.engine;
  private final Orders orders = engine.orders();
  private final ShopFixtures shop = application.fixtures;
  private final User ada = shop.user("Ada", 0);
  private final ProductOptionId tableId = shop.product("Table", TABLE, 1).id();
  private final ProductOptionId chairId = shop.product("Chair", 2_380, 4).id();
  private final Checkout onlyTable =
      Checkout.by(ada.id())
          .item(tableId, 1)
          .addFee(Money.of(DELIVERY))
          .tax(TaxRates.percentIncluded(19));
  private final Checkout cart = onlyTable.item(chairId, 4);

  @AfterEach
  void close() {
    try (application) {
      assertThat(engine.audit().drifts()).isEmpty();
    }
  }

  private void grantForgottenCode(OrderId orderId) {
    // tag::forgottenCode[]
    NewRefund discount = NewRefund.empty();
    for (OrderLine line : orders.details(orderId).orElseThrow().lines()) {
      discount = discount.addReduction(line.optionId(), Money.of(line.refundable().amount() / 10));
    }
    orders.grantRefund(orderId, discount, orderId + "/code").orElseThrow();
    // end::forgottenCode[]
  }

  @ParameterizedTest
  @CsvSource({"0, true", "19873, true", "22015, false"})
  void forgottenCodeIsDeducted(long paid, boolean needsAcceptance) {
    OrderId orderId = place(cart);
    engine.payments().record(orderId, PaymentEvent.received("pi", Money.of(paid))).orElseThrow();
    if (needsAcceptance) {
      orders.acceptUnpaid(orderId).orElseThrow();
    }
    assertThat(orders.applyCoupon(orderId, shop.coupon(ada, 100).id()).isAccepted()).isFalse();
    assertThat(orders.place(cart.replacing(orderId)).isAccepted()).isFalse();

    grantForgottenCode(orderId);

    assertThat(find(orderId).toPay()).isEqualTo(Money.of(paid == 0 ? 19_873 : 0));
    assertThat(giveBack(payAndShip(orderId), tableId, 1)).isEqualTo(10_710);
  }

  @Test
  void waiverIsNotDeducted() {
    OrderId orderId = orders.acceptUnpaid(place(cart)).orElseThrow().id();
    orders.waive(orderId, Money.of(1_190), "code").orElseThrow();

    assertThat(giveBack(payAndShip(orderId), tableId, 1)).isEqualTo(TABLE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void earlierWaiverIsWithheldFromTheReturn(boolean hasChairs) {
    OrderId orderId = orders.acceptUnpaid(place(hasChairs ? cart : onlyTable)).orElseThrow().id();
    orders.waive(orderId, Money.of(1_190), "code").orElseThrow();
    payAndShip(orderId);
    ReturnedItem table = ReturnedItem.toStock(tableId, 1);
    Money quoted =
        orders.quoteRefund(orderId, NewRefund.empty().item(table)).orElseThrow().amount();

    NewRefund refund = NewRefund.empty().item(table.keep(quoted.minus(Money.of(10_710))));
    orders.grantRefund(orderId, refund, "return").orElseThrow();

    assertThat(owedToCard(orderId)).isEqualTo(10_710);
  }

  @Test
  void returnThatAnEarlierWaiverShortensIsCompletedWithARefund() {
    OrderId orderId = orders.acceptUnpaid(place(cart)).orElseThrow().id();
    orders.waive(orderId, Money.of((TABLE + CHAIRS) / 10), "code").orElseThrow();
    payAndShip(orderId);

    assertThat(giveBackAt(orderId, ReturnedItem.toStock(tableId, 1), 10_710)).isPositive();
    assertThat(giveBackAt(orderId, ReturnedItem.toStock(chairId, 4), 8_568)).isNegative();

    assertThat(owedToCard(orderId)).isEqualTo(10_710 + 8_568);
    orders.refundGoodwill(orderId, Money.of(DELIVERY), "delivery").orElseThrow();
  }

  /** Follows the upgrade note on waivers, and returns by how much the quote exceeded the price. */
  private long giveBackAt(OrderId orderId, ReturnedItem item, long discountedPrice) {
    Money quoted = orders.quoteRefund(orderId, NewRefund.empty().item(item)).orElseThrow().amount();
    long excess = quoted.amount() - discountedPrice;
    NewRefund refund = NewRefund.empty().item(item.keep(Money.of(Math.max(0, excess))));
    orders.grantRefund(orderId, refund, "return-" + discountedPrice).orElseThrow();
    if (excess < 0) {
      orders.refundGoodwill(orderId, Money.of(-excess), "rest-" + discountedPrice).orElseThrow();
    }
    return excess;
  }

  @Test
  void waivedCentsAreNeverPaidOut() {
    OrderId orderId = place(cart);
    Money paid = Money.of(TABLE + CHAIRS + DELIVERY - 30);
    engine.payments().record(orderId, PaymentEvent.received("pi", paid)).orElseThrow();
    orders.waive(orderId, "cents").orElseThrow();

    giveBack(payAndShip(orderId), tableId, 1);
    giveBack(orderId, chairId, 4);
    orders.grantRefund(orderId, NewRefund.empty().remainingFee(), "delivery").orElseThrow();

    assertThat(owedToCard(orderId)).isEqualTo(paid.amount());
  }

  @Test
  void goodwillIsNotDeducted() {
    OrderId orderId = payAndShip(place(cart));
    orders.refundGoodwill(orderId, Money.of(2_000), "goodwill").orElseThrow();

    assertThat(giveBack(orderId, tableId, 1)).isEqualTo(TABLE);
  }

  @Test
  void reductionAfterGoodwillIsCalculatedFromThePrice() {
    OrderId orderId = payAndShip(place(onlyTable));
    orders.refundGoodwill(orderId, Money.of(2_000), "goodwill").orElseThrow();
    Money limited = orders.details(orderId).orElseThrow().lines().get(0).refundable();
    assertThat(limited).isEqualTo(Money.of(TABLE + DELIVERY - 2_000));
    ProductOptionId deskId = shop.product("Desk", 9_520, 1).id();

    OrderItem item = find(orderId).items().get(0);
    Money cost =
        item.unitPrice().times(item.quantity()).minus(item.discountShare()).plus(item.charge());
    NewRefund code = NewRefund.empty().addReduction(tableId, Money.of(cost.amount() / 10));
    orders.grantRefund(orderId, code, "code").orElseThrow();
    Money difference = Money.of(10_710 - 9_520);
    exchangeForLess(orderId, ReturnedItem.toStock(tableId, 1), deskId, difference, "swap");

    assertThat(owedToCard(orderId)).isEqualTo(2_000 + TABLE - 9_520);
  }

  @Test
  void dashboardGoodwillIsRepeatedUpToWhatIsLeft() {
    OrderId orderId = place(onlyTable);
    Money paid = find(orderId).toPay();
    engine.payments().record(orderId, PaymentEvent.received("pi", paid)).orElseThrow();
    orders.ship(orderId).orElseThrow();
    PaymentEvent goodwill = PaymentEvent.refunded("pi", "re", Money.of(600));
    engine.payments().record(orderId, goodwill).orElseThrow();
    giveBack(orderId, tableId, 1);

    assertThatThrownBy(() -> orders.refundGoodwill(orderId, Money.of(600), "again").orElseThrow())
        .isInstanceOfSatisfying(
            RejectedException.class,
            e ->
                orders
                    .refundGoodwill(orderId, ((TooMuchRefunded) e.reason()).refundable())
                    .orElseThrow());

    assertThat(owedToCard(orderId)).isEqualTo(paid.amount() - 600);
  }

  @Test
  void unitsShareTheirReduction() {
    OrderId orderId = payAndShip(place(onlyTable.item(chairId, 3)));
    NewRefund scratch = NewRefund.empty().addReduction(chairId, Money.of(300));
    orders.grantRefund(orderId, scratch, "scratch").orElseThrow();

    assertThat(giveBack(orderId, chairId, 1)).isEqualTo(2_380 - 100);
  }

  @Test
  void dashboardRefundThatIsRepeatedAsAReductionIsPaidOnce() {
    OrderId orderId = place(cart);
    engine
        .payments()
        .record(orderId, PaymentEvent.received("pi", find(orderId).toPay()))
        .orElseThrow();
    orders.ship(orderId).orElseThrow();
    engine
        .payments()
        .record(orderId, PaymentEvent.refunded("pi", "re", Money.of(300)))
        .orElseThrow();
    giveBack(orderId, chairId, 1);
    assertThat(owedToCard(orderId)).isEqualTo(2_380 - 300);

    NewRefund scratch = NewRefund.empty().addReduction(tableId, Money.of(300));
    orders.grantRefund(orderId, scratch, "scratch").orElseThrow();
    assertThat(owedToCard(orderId)).isEqualTo(2_380);

    assertThat(giveBack(orderId, tableId, 1)).isEqualTo(TABLE - 300);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void lostParcelCostsTheCustomerNothing(boolean isPaid) {
    OrderId orderId = orders.acceptUnpaid(place(onlyTable)).orElseThrow().id();
    if (isPaid) {
      shop.payByCard(orderId);
    }
    orders.ship(orderId).orElseThrow();

    // tag::lostParcel[]
    NewRefund lost = NewRefund.empty().item(ReturnedItem.discarded(tableId, 1)).remainingFee();
    orders.grantRefund(orderId, lost, orderId + "/lost-1").orElseThrow();
    // end::lostParcel[]

    assertThat(owedToCard(orderId)).isEqualTo(isPaid ? TABLE + DELIVERY : 0);
    assertThat(find(orderId).toPay()).isEqualTo(Money.ZERO);
    assertThat(engine.catalog().findOption(tableId).orElseThrow().stock()).isZero();
    assertThatThrownBy(() -> giveBack(orderId, tableId, 1)).isInstanceOf(RejectedException.class);
  }

  // tag::cheaper[]
  /** Exchanges the units and refunds the difference, or throws and changes nothing. */
  Refund exchangeForLess(
      OrderId id, ReturnedItem old, ProductOptionId cheaperId, Money difference, String key) {
    NewRefund reduction = NewRefund.empty().addReduction(cheaperId, difference);
    return jdbi.inTransaction(
        handle -> {
          orders.exchange(id, old, cheaperId, key).orElseThrow();
          return orders.grantRefund(id, reduction, key).orElseThrow();
        });
  }

  // end::cheaper[]

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void cheaperReplacementRefundsTheDifferenceToTheCard(boolean hasForgottenCode) {
    OrderId orderId = payAndShip(place(cart));
    if (hasForgottenCode) {
      grantForgottenCode(orderId);
    }
    long owedBefore = owedToCard(orderId);
    ProductOptionId deskId = shop.product("Desk", 9_520, 1).id();
    ReturnedItem old = ReturnedItem.toStock(tableId, 1);
    Money worth = orders.quoteRefund(orderId, NewRefund.empty().item(old)).orElseThrow().amount();
    Money difference = worth.minus(Money.of(9_520));

    Refund refund = exchangeForLess(orderId, old, deskId, difference, "swap");

    assertThat(exchangeForLess(orderId, old, deskId, difference, "swap")).isEqualTo(refund);
    assertThat(owedToCard(orderId) - owedBefore).isEqualTo(hasForgottenCode ? 1_190 : 2_380);
    assertThat(shop.balance(ada)).isZero();
    assertThat(giveBack(payAndShip(orderId), deskId, 1)).isEqualTo(9_520);
  }

  @Test
  void rejectedReductionUndoesTheExchange() {
    OrderId orderId = payAndShip(place(cart));
    ProductOptionId deskId = shop.product("Desk", 9_520, 1).id();
    ReturnedItem old = ReturnedItem.toStock(tableId, 1);

    assertThatThrownBy(() -> exchangeForLess(orderId, old, deskId, Money.of(TABLE + 1), "swap"))
        .isInstanceOf(RejectedException.class);

    assertThat(find(orderId).state()).isEqualTo(OrderState.SHIPPED);
    assertThat(giveBack(orderId, tableId, 1)).isEqualTo(TABLE);
  }

  private OrderId place(Checkout checkout) {
    return orders.place(checkout).orElseThrow().id();
  }

  private Order find(OrderId orderId) {
    return orders.find(orderId).orElseThrow();
  }

  private OrderId payAndShip(OrderId orderId) {
    if (find(orderId).toPay().isPositive()) {
      shop.payByCard(orderId);
    }
    return orders
        .ship(
            orderId, NewShipment.ofRest(), "parcel-" + orders.find(orderId).orElseThrow().version())
        .orElseThrow()
        .orderId();
  }

  /** Returns units, and returns what their refund sends to the card. */
  private long giveBack(OrderId orderId, ProductOptionId optionId, long units) {
    long before = owedToCard(orderId);
    NewRefund refund = NewRefund.empty().item(ReturnedItem.toStock(optionId, units));
    orders.grantRefund(orderId, refund, "return-" + optionId).orElseThrow();
    return owedToCard(orderId) - before;
  }

  private long owedToCard(OrderId orderId) {
    return engine.payments().pendingRefunds(orderId).stream()
        .map(PendingRefund::amount)
        .mapToLong(Money::amount)
        .sum();
  }
}

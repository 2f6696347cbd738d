package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.exception.StoreException;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.web.MockHttpServletResponse;

/** Tests the bulk action that takes one product off many orders. */
final class UnitRefundTest {
  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Orders orders = shop.engine.orders();
  private final UserId ada = shop.customer("Ada", 0);
  private final ProductOptionId lp = shop.mug(28_00);
  private final List<ProductOptionId> shirts = shop.shirt(25_00);
  private final Checkout onlyLp = Checkout.by(ada).item(lp, 1).addFee(Money.of(4_90));
  private final String unshipped = "act?do=refund-units&option=" + lp;
  private int payments;

  private Order paid(Checkout cart) {
    return shop.payByCard(cart, "pi_" + ++payments);
  }

  private Order withShippedShirt() {
    Order order = paid(onlyLp.item(shirts.get(0), 1));
    orders.ship(order.id(), NewShipment.of(shirts.get(0), 1), "parcel" + order.id()).orElseThrow();
    return order;
  }

  private long pending(Order order) {
    return shop.engine.payments().pendingRefunds(order.id()).stream()
        .mapToLong(refund -> refund.amount().amount())
        .sum();
  }

  private long stock() {
    return shop.engine.catalog().findOption(lp).orElseThrow().stock();
  }

  @Test
  void refundsTheUnitsAndOnlyADeliveryThatWillNotHappen() throws Exception {
    Order partlyShipped = withShippedShirt();
    Order alone = paid(onlyLp);
    Order mixed = paid(onlyLp.item(shirts.get(0), 1));
    Order refunded = paid(onlyLp.item(shirts.get(0), 1));
    orders
        .grantRefund(
            refunded.id(),
            NewRefund.empty().item(ReturnedItem.toStock(lp, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    Order shipped = orders.ship(paid(onlyLp).id()).orElseThrow();
    long stock = stock();

    String form = shop.page(linkOf(shop.page("orders?option=" + lp), "Refund only these units"));

    assertThat(textOf(form))
        .contains("|Orders|3|Total refund|$88.90|")
        .contains("|" + alone.id() + "|To ship|1 × Mug (not shipped)|$4.90|$32.90|")
        .contains("|" + mixed.id() + "|To ship|1 × Mug (not shipped)|Kept|$28.00|");
    assertThat(textOf(shop.submitForm(form)))
        .contains("|Finished.|Refunded|3|Total refund|$88.90|");
    assertThat(Stream.of(partlyShipped, alone, mixed, refunded, shipped))
        .map(this::pending, order -> shop.find(order).state())
        .containsExactly(
            tuple(28_00L, OrderState.SHIPPED),
            tuple(32_90L, OrderState.REFUNDED),
            tuple(28_00L, OrderState.AWAITING_SHIPMENT),
            tuple(28_00L, OrderState.AWAITING_SHIPMENT),
            tuple(0L, OrderState.SHIPPED));
    assertThat(stock()).as("not restocked by default").isEqualTo(stock);
    assertThat(shop.engine.audit().drifts()).isEmpty();
  }

  @Test
  void recallOfAProductTakesShippedAndExchangedUnitsAtTheirDiscountedPrice() throws Exception {
    CouponId code = shop.engine.coupons().create(NewCoupon.percent(10, 9)).orElseThrow().id();
    Order order =
        paid(
            Checkout.by(ada)
                .item(shirts.get(0), 2)
                .item(lp, 1)
                .claimCoupon(code)
                .tax(TaxRates.percentAdded(20)));
    orders.ship(order.id()).orElseThrow();
    orders
        .exchange(order.id(), ReturnedItem.toStock(shirts.get(0), 1), shirts.get(1), "size")
        .orElseThrow();
    ProductId shirt = shop.engine.catalog().findOption(shirts.get(0)).orElseThrow().productId();

    String form = shop.page(linkOf(shop.page("act?do=refund-units&product=" + shirt), "All units"));
    shop.submitForm(form, "restock", "true");

    assertThat(form).contains("Refund 1 order: $54.00");
    assertThat(pending(order)).isEqualTo(54_00);
    assertThat(shop.engine.catalog().findOptions(shirts).values())
        .map(ProductOption::stock)
        .containsOnly(10L);
  }

  @Test
  void partlyRefundedDeliveryIsRefundedOnlyForItsRest() throws Exception {
    Order order = paid(onlyLp);
    orders.grantRefund(order.id(), NewRefund.empty().fee(Money.of(1_90)), "late").orElseThrow();

    assertThat(shop.performAction(unshipped)).contains("|Refunded|1|Total refund|$31.00|");
    assertThat(pending(order)).isEqualTo(32_90);
  }

  @Test
  void linkToTheRestOfARecallKeepsItsScope() throws Exception {
    shop.engine.catalog().setStockOnHand(lp, 99_999).orElseThrow();
    Order shipped = orders.ship(paid(onlyLp).id()).orElseThrow();
    shop.advanceTime(Duration.ofSeconds(1));
    Stream.generate(() -> orders.place(onlyLp).orElseThrow())
        .limit(BulkAction.MAX_ORDERS)
        .forEach(unpaid -> {});

    String rest = linkOf(shop.page(unshipped + "&units=all"), "More");

    assertThat(shop.text(rest)).contains("|" + shipped.id() + "|Shipped|1 × Mug (shipped)|");
  }

  @Test
  void invoiceOwesLessAndUnclearOrdersAreSkipped() throws Exception {
    Order invoice =
        orders
            .acceptUnpaid(orders.place(onlyLp.item(shirts.get(0), 1)).orElseThrow().id())
            .orElseThrow();
    Order unpaid = orders.place(onlyLp).orElseThrow();
    Order disputed = paid(onlyLp);
    Order refundedOutside = paid(onlyLp);
    shop.engine
        .payments()
        .record(disputed.id(), PaymentEvent.reversed("pi_1", "dp", Money.of(32_90)))
        .orElseThrow();
    shop.engine
        .payments()
        .record(refundedOutside.id(), PaymentEvent.refunded("pi_2", "re", Money.of(10_00)))
        .orElseThrow();

    String form = shop.page(unshipped);

    assertThat(textOf(form))
        .contains("|Total refund|$0.00|Skipped|3|", "$28.00 off the amount due")
        .contains("|" + unpaid.id() + "|Awaiting payment|It is not paid.")
        .contains("|" + disputed.id() + "|Payment reversed|It has a chargeback")
        .contains("|" + refundedOutside.id() + "|To ship|It has a chargeback");
    assertThat(textOf(shop.submitForm(form))).contains("|Refunded|1|", "|Skipped|3|");
    assertThat(shop.find(invoice).toPay()).isEqualTo(Money.of(29_90));
    assertThat(Stream.of(unpaid, disputed, refundedOutside))
        .allMatch(order -> shop.find(order).refundedAmount().equals(Money.ZERO));
  }

  @Test
  void doubleClickAndSecondOperatorRefundOnce() throws Exception {
    Order order = paid(onlyLp.item(lp, 1));
    Order changed = paid(onlyLp.item(shirts.get(0), 1));
    ConsoleFixture other = ConsoleFixture.inDollars(store);
    String first = shop.page(unshipped);
    String second = other.page(unshipped);
    orders.ship(changed.id(), NewShipment.of(shirts.get(0), 1), "parcel").orElseThrow();

    assertThat(textOf(shop.submitForm(first)))
        .contains("|Refunded|1|Total refund|$60.90|Skipped|1|");
    assertThat(textOf(other.submitForm(first)))
        .contains("|Refunded|1|Total refund|$60.90|Skipped|1|");
    assertThat(textOf(other.submitForm(second)))
        .contains("|Refunded|0|", "|Already done|1|Skipped|1|");
    assertThat(List.of(pending(order), pending(changed))).containsExactly(60_90L, 0L);
  }

  @Test
  void interruptedBatchContinuesWithItsChoices() throws Exception {
    List<Order> all = Stream.generate(() -> paid(onlyLp)).limit(100).toList();
    String form = shop.page(unshipped);
    assertThat(all).allMatch(order -> form.contains(">" + order.id() + "</a>"));
    store.beforeNextCommit(
        () -> {
          throw new StoreException("planted");
        });

    MockHttpServletResponse interrupted = shop.send(ConsoleFixture.form(form, "restock", "true"));

    assertThat(interrupted.getStatus()).isEqualTo(503);
    assertThat(textOf(shop.submitForm(interrupted.getContentAsString())))
        .contains("|Finished.|Refunded|100|Total refund|$3,290.00|");
    assertThat(all).map(this::pending).containsOnly(32_90L);
    assertThat(stock()).isEqualTo(1_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1u1", "0x1", "f490", "0u0", "0u1-f-1"})
  void damagedFormChangesNothing(String units) throws Exception {
    Order order = paid(onlyLp);
    String entry = order.id() + "." + order.version() + ".2800." + units;

    assertThat(shop.send(ConsoleFixture.form(shop.page(unshipped), "orders", entry)).getStatus())
        .isEqualTo(400);
    assertThat(shop.find(order)).isEqualTo(order);
  }

  @ParameterizedTest
  @ValueSource(strings = {"refund", "refund-items", "refund-orders", "refund-units"})
  void everyHiddenRefundHidesIt(String code) throws Exception {
    paid(onlyLp);
    var limited =
        ConsoleFixture.withRules(store, new ActionRules(Money.ZERO, null, Set.of(code), List.of()));

    assertThat(limited.page("orders?option=" + lp)).doesNotContain("refund-units");
    assertThat(limited.send(ConsoleFixture.form(shop.page(unshipped))).getStatus()).isEqualTo(400);
  }

  @Test
  void waiveLimitKeepsTheDeliveryOfAnInvoice() throws Exception {
    Order invoice = orders.acceptUnpaid(orders.place(onlyLp).orElseThrow().id()).orElseThrow();
    var limited =
        ConsoleFixture.withRules(
            store, new ActionRules(Money.ZERO, Money.ZERO, Set.of(), List.of()));

    assertThat(textOf(limited.submitForm(shop.page(unshipped)))).contains("|Skipped|1|");
    limited.performAction(unshipped);

    assertThat(shop.find(invoice).toPay()).isEqualTo(Money.of(4_90));
  }

  @Test
  void otherBulkActionsSayThatTheyTakeWholeOrdersAndWhatTheyLeaveOut() throws Exception {
    Order partlyShipped = withShippedShirt();
    paid(onlyLp);

    String cancel = shop.page("act?do=cancel-orders&option=" + lp);

    assertThat(shop.text("act?do=refund-orders&option=" + lp))
        .contains("including its other items", "Refund only these units");
    assertThat(textOf(cancel))
        .contains(
            "including their other items",
            "Left out: 1",
            "|" + partlyShipped.id() + "|To ship|A part");
    assertThat(textOf(shop.submitForm(cancel)))
        .contains("|Cancelled|1|", "|Skipped|1|", "|" + partlyShipped.id() + "|");
  }

  @Test
  void orderThatShipsAfterTheReviewIsListedAsSkipped() throws Exception {
    Order order = paid(onlyLp);
    String form = shop.page(unshipped);
    orders.ship(order.id()).orElseThrow();

    assertThat(textOf(shop.submitForm(form))).contains("|Skipped|1|", "|" + order.id() + "|");
  }
}

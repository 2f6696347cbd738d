package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.spring.console.internal.page.Addresses;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the actions for parcels that have left, lost invoices, refused deliveries and waivers. */
final class RecordedFactsActionsTest {
  private static final String[] NOTE = {"note", "goodwill"};

  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Orders orders = shop.engine.orders();
  private final ProductOptionId mug = shop.mug(500);
  private final Checkout cart = Checkout.by(shop.customer("Ada", 10_000)).item(mug, 2);

  private String page(Order order) throws Exception {
    return shop.page("find?of=order&q=" + order.id());
  }

  private String perform(Order order, String action, String... typed) throws Exception {
    return shop.performAction(linkOf(page(order), action), typed);
  }

  private int script(String action, Order order) throws Exception {
    return shop.send(post("/ordering-engine/act").param("do", action).param("id", "" + order.id()))
        .getStatus();
  }

  private Order accepted(Checkout checkout) {
    return orders.acceptUnpaid(orders.place(checkout).orElseThrow().id()).orElseThrow();
  }

  private void shipOne(Order order, String key) {
    orders.ship(order.id(), NewShipment.of(mug, 1), key).orElseThrow();
  }

  private String takeBack(Order order, int units) throws Exception {
    String form = shop.page(linkOf(page(order), "Refund"));
    return textOf(shop.reviewAndSubmit(form, "shipped-" + order.items().get(0).id(), "" + units));
  }

  private void record(Order order, PaymentEvent event) {
    shop.engine.payments().record(order.id(), event).orElseThrow();
  }

  @Test
  void onlyTheExplicitActionRecordsParcelAfterChargeback() throws Exception {
    Order order = shop.payByCard(cart.fromBalance(Money.of(400)), "pi");
    assertThat(page(order)).doesNotContain("already left");
    record(order, PaymentEvent.reversed("pi", "dp", Money.of(600)));

    assertThat(textOf(page(order))).contains("instead of cancelling").doesNotContain("|Ship|");
    assertThat(shop.text(linkOf(page(order), "Cancel order"))).contains("instead of cancelling");
    assertThat(script("ship", order)).isEqualTo(409);
    assertThat(script("waive", order)).isEqualTo(409);
    assertThat(shop.text("act?do=ship-orders&page=" + order.id())).contains("No eligible orders");

    assertThat(shop.performAction(linkOf(shop.page("reversed-orders"), "Parcel has already left")))
        .contains("Units shipped: 2.", "|Write off|")
        .doesNotContain("already left", "Cancel order");
  }

  @Test
  void writtenOffInvoiceIsNoLongerPursued() throws Exception {
    Order order = accepted(cart);
    shipOne(order, "first");
    assertThat(page(order)).doesNotContain("Write off");
    shipOne(order, "second");
    assertThat(textOf(shop.page(""))).contains("|Open invoices|1|");

    assertThat(shop.text("open-invoices")).contains("Ada");
    String form = shop.page(linkOf(page(order), "Write off"));
    assertThat(form).contains("counts as a sale").doesNotContain("dispute");
    assertThat(textOf(shop.submitForm(form)))
        .contains("|Written off|$10.00|Amount due|$0.00|", "|Record payment|")
        .containsOnlyOnce("Amount due")
        .doesNotContain("|Write off|");
    assertThat(shop.text("open-invoices")).doesNotContain("Ada");
    assertThat(shop.text("orders?state=SHIPPED_UNPAID")).contains("|Written off|");
    assertThat(shop.page("orders.csv"))
        .endsWith(",10.00,0.00,10.00,0.00,0.00,0.00,0.00,10.00,0.00,,0.00,0.00,0.00,,,,,,,\r\n")
        .contains(",\"Revenue\",\"Written off\"");

    record(order, PaymentEvent.received("late", Money.of(1_000)));
    assertThat(shop.text("orders")).doesNotContain("Written off");
  }

  @Test
  void refusedParcelsAreCancelledOnceNoUnitIsWithTheCustomer() throws Exception {
    Order order = accepted(cart.addFee(Money.of(300)));
    shipOne(order, "first");
    assertThat(textOf(page(order))).contains("|Cancel returned shipment|");
    shipOne(order, "second");
    takeBack(order, 1);
    assertThat(textOf(page(order)))
        .contains("use Refund")
        .doesNotContain("|Cancel returned shipment|");

    assertThat(takeBack(order, 1)).doesNotContain("cancelled");
    assertThat(perform(order, "Cancel returned shipment")).contains("The order was cancelled.");
    assertThat(shop.find(order).state()).isEqualTo(OrderState.CANCELLED);
  }

  @Test
  void refundThatCancelsTheOrderSaysSo() throws Exception {
    Order order = accepted(cart.fromBalance(Money.of(50)));
    shipOne(order, "first");
    shipOne(order, "second");

    assertThat(takeBack(order, 2))
        .contains("is now cancelled", "$0.50 was credited", "$9.50 of the refund reduced");
    assertThat(textOf(page(order)))
        .contains(
            "|Total|$10.00|Returned before payment|-$9.50|Returns and refunds|-$0.50|",
            "|Total after returns|$0.00|Paid from balance|$0.50|",
            "|Granted a refund of $0.50. $0.50 went back to the balance.|");
  }

  @ParameterizedTest
  @CsvSource({"false,0,0,$10.00", "true,0,0,$10.00", "false,970,0,$0.30", "true,100,200,$7.00"})
  void waivedOrderAwaitsShipment(boolean isAccepted, long points, long card, String due)
      throws Exception {
    Checkout checkout = cart.fromBalance(Money.of(points));
    Order order = isAccepted ? accepted(checkout) : orders.place(checkout).orElseThrow();
    if (card > 0) {
      record(order, PaymentEvent.received("pi", Money.of(card)));
    }
    String form = shop.page(linkOf(page(order), "Waive amount due"));

    assertThat(textOf(shop.submitForm(form, NOTE)))
        .contains("Waived " + due, "|Waived|-" + due, "|Amount due|$0.00|", "|The order is paid.|")
        .doesNotContain("Refunded", "Granted a refund", "|Waive amount due|");
    assertThat(textOf(shop.submitForm(form, NOTE))).contains("only the first time");
    assertThat(shop.text(Addresses.TO_SHIP)).contains("|Ada|");
    assertThat(shop.find(order).heldFromBalance()).isEqualTo(Money.of(points));
    assertThat(shop.find(order).heldFromProviders()).isEqualTo(Money.of(card));
  }

  @Test
  void waiverIsOneCommitThatAnotherProcessReplays() throws Exception {
    Order order = orders.place(cart).orElseThrow();
    String form = shop.page(linkOf(page(order), "Waive amount due"));
    ConsoleFixture other = ConsoleFixture.inDollars(store);
    store.commitsLeft.set(1);

    assertThat(textOf(shop.submitForm(form, NOTE))).contains("Waived $10.00");
    assertThat(textOf(other.submitForm(form, NOTE)))
        .contains("Waived $10.00", "only the first time");
  }

  @Test
  void restOfShippedInvoiceIsWaived() throws Exception {
    Order order = orders.ship(accepted(cart).id()).orElseThrow();
    record(order, PaymentEvent.received("wire", Money.of(980)));

    assertThat(perform(order, "Waive amount due", NOTE)).contains("Waived $0.20");
    assertThat(shop.find(order).state()).isEqualTo(OrderState.SHIPPED);
  }

  @Test
  void exportCountsWhatAWrittenOffInvoiceHasReceived() throws Exception {
    Order order = orders.ship(accepted(cart).id()).orElseThrow();
    record(order, PaymentEvent.received("wire", Money.of(980)));
    perform(order, "Write off");

    assertThat(shop.page("orders.csv"))
        .contains(",0.20,9.80,0.00,0.00,9.80,0.20,0.00,,0.00,0.00,0.20,,,,");
  }

  @Test
  void invoiceThatIsShippedAgainIsDueAgain() throws Exception {
    Order order = orders.ship(accepted(cart).id()).orElseThrow();
    perform(order, "Write off");
    perform(order, "Void shipment");
    orders.ship(order.id()).orElseThrow();

    assertThat(textOf(page(order))).contains("|Amount due|$10.00|", "|Write off|");
    assertThat(shop.text("orders")).doesNotContain("Written off");
  }

  @Test
  void refusedParcelThatIsNotRestockedLosesOnlyItsOwnUnit() throws Exception {
    Order order = accepted(Checkout.by(shop.customer("Bob", 0)).item(mug, 3));
    shipOne(order, "first");

    assertThat(perform(order, "Cancel returned shipment", "restock", "false"))
        .contains("The order was cancelled.");
    assertThat(shop.engine.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(999);
  }

  @ParameterizedTest
  @CsvSource({
    "0,All parcels came back,$4.00",
    "1,All parcels came back,$4.00",
    "2,Cancel returned shipment,$3.00"
  })
  void twoRefusedParcelsLeaveNoFeeAndNoSale(int refundedFirst, String action, String refund)
      throws Exception {
    var coupons = shop.engine.coupons();
    var bob = shop.customer("Bob", 400);
    var campaign = coupons.create(NewCoupon.of(Money.of(100), 1)).orElseThrow().id();
    var coupon = coupons.issue(campaign, bob).orElseThrow().id();
    Order order =
        accepted(
            Checkout.by(bob)
                .item(mug, 2)
                .coupon(coupon)
                .addFee(Money.of(300))
                .fromBalance(Money.of(400)));
    shipOne(order, "first");
    shipOne(order, "second");
    assertThat(script("take-back", order)).isEqualTo(409);
    if (refundedFirst > 0) {
      takeBack(order, refundedFirst);
    }
    String form = shop.page(linkOf(page(order), action));

    assertThat(form).contains("is refunded " + refund);
    assertThat(textOf(shop.submitForm(form)))
        .contains("The order was cancelled.")
        .doesNotContain(action);
    assertThat(shop.engine.balances().find(bob).orElseThrow().amount()).isEqualTo(Money.of(400));
    assertThat(coupons.findIssued(coupon).orElseThrow().status())
        .isEqualTo(IssuedCouponStatus.ISSUED);
    assertThat(shop.engine.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(1_000);
    assertThat(shop.page("orders.csv"))
        .endsWith(",12.00" + ",0.00".repeat(8) + ",,0.00,0.00,0.00,,,,,,,\r\n");
  }

  @ParameterizedTest
  @CsvSource({"100,$7.00", "600,$4.00"})
  void bulkCancellationShowsTheRefundOfTheDryRun(long reversed, String refund) throws Exception {
    Order order = shop.payByCard(cart.fromBalance(Money.of(400)), "pi");
    record(order, PaymentEvent.refunded("pi", "re", Money.of(200)));
    record(order, PaymentEvent.reversed("pi", "dp", Money.of(reversed)));

    assertThat(shop.text(linkOf(page(order), "Cancel order"))).contains("is refunded " + refund);
    assertThat(shop.text("act?do=cancel-orders&option=" + mug)).contains("|" + refund + "|");
  }

  @Test
  void waiverStopsIfPaymentArrivesFirst() throws Exception {
    Order order = orders.place(cart).orElseThrow();
    store.beforeNextCommit(() -> record(order, PaymentEvent.received("pi", Money.of(400))));

    assertThat(perform(order, "Waive amount due", NOTE)).contains("out of date");
    assertThat(shop.find(order).refundedAmount()).isEqualTo(Money.ZERO);
  }
}

package io.orderingengine.spring.console.internal.orderlist;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.Order;
import io.orderingengine.order.Shipment;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the console states money correctly, and offers the actions that resolve open work. */
final class OpenWorkActionsTest {
  private final OrderingStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final OrderingEngine engine = shop.engine;
  private final ProductOptionId mug = shop.mug(1_900);
  private final UserId ada = shop.customer("Ada", 100_000);
  private final Checkout cart = Checkout.by(ada).item(mug, 4);

  private String page(Order order) throws Exception {
    return shop.page("find?of=order&q=" + order.id());
  }

  private void record(Order order, PaymentEvent event) {
    engine.payments().record(order.id(), event).orElseThrow();
  }

  @Test
  void everyLinkToAnOrderFormHasTheOrdersVersion() throws Exception {
    Order unpaid = engine.orders().place(cart).orElseThrow();
    Order paid = shop.payByCard(cart, "pi");
    engine.orders().ship(paid.id(), NewShipment.of(mug, 1), "k").orElseThrow();
    String pages = page(unpaid) + page(paid) + shop.page("orders?state=AWAITING_SHIPMENT");

    assertThat(Pattern.compile("href=\"act[^\"]*").matcher(pages).results().map(MatchResult::group))
        .hasSizeGreaterThan(7)
        .allMatch(link -> link.contains("seen="));
  }

  @Test
  void lostChargebackIsWrittenOffWithoutRestocking() throws Exception {
    Order order = shop.payByCard(cart.addFee(Money.of(500)), "pi");
    engine.orders().ship(order.id()).orElseThrow();
    record(order, PaymentEvent.reversed("pi", "dp", Money.of(5_900)));

    assertThat(shop.performAction(linkOf(page(order), "Write off")))
        .contains("|Written off|$59.00|Amount due|$0.00|")
        .containsOnlyOnce("Amount due")
        .doesNotContain("|Write off|");
    assertThat(engine.reports().openWork().reversedOrders()).isZero();
    assertThat(engine.catalog().findOption(mug).orElseThrow().stock()).isEqualTo(996);

    record(order, PaymentEvent.reversed("pi", "dp_2", Money.of(100)));
    assertThat(shop.text("reversed-orders")).contains("|Ada|", "|Write off|");
  }

  @Test
  void countIsSavedDuringASaleAndStatesTheShortage() throws Exception {
    String form = shop.page("act?do=stock&id=" + mug);
    shop.advanceTime(Duration.ofSeconds(1));
    engine.orders().checkout(cart).orElseThrow();

    assertThat(textOf(shop.submitForm(form, "onHand", "1"))).contains("saved", "shortage of 3");
  }

  @Test
  void countIsNotRepeatedAfterTheUnitsOnHandReturnToTheirOldValue() throws Exception {
    String form = shop.page("act?do=stock&id=" + mug);
    shop.advanceTime(Duration.ofSeconds(1));
    shop.submitForm(form, "onHand", "1004");
    engine.orders().ship(engine.orders().checkout(cart).orElseThrow().id()).orElseThrow();

    assertThat(textOf(ConsoleFixture.inDollars(store).submitForm(form, "onHand", "1004")))
        .contains("out of date", "|On hand|1,000|");
  }

  @Test
  void processingPaymentIsShownAndFound() throws Exception {
    engine
        .payments()
        .open(engine.orders().place(cart).orElseThrow().id(), "pi_debit")
        .orElseThrow();
    shop.advanceTime(Duration.ofDays(2));

    String found = shop.page("find?q=pi_debit");

    assertThat(textOf(found))
        .contains("A payment is in progress and may still succeed: pi_debit.")
        .doesNotContain("Expires");
    assertThat(shop.text(linkOf(found, "Cancel order"))).contains("may still succeed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Refund an amount", "Cancel order"})
  void resultSaysWhatIsCreditedAndWhatIsPending(String action) throws Exception {
    Order order = shop.payByCard(cart.fromBalance(Money.of(7_100)), "transfer");

    String form = shop.page(linkOf(page(order), action));
    String result =
        action.equals("Cancel order")
            ? shop.submitForm(form)
            : shop.reviewAndSubmit(form, "amount", "76");

    assertThat(textOf(result))
        .contains("$71.00 was credited", "$5.00 is still pending")
        .doesNotContain("Refunded $");
  }

  @Test
  void transferRepeatedOnAnotherProcessIsReportedAsRecorded() throws Exception {
    String form =
        shop.page(linkOf(page(engine.orders().place(cart).orElseThrow()), "Record payment"));
    shop.submitForm(form, "bankReference", "wire");

    assertThat(textOf(ConsoleFixture.inDollars(store).submitForm(form, "bankReference", "wire")))
        .contains("$76.00 is already recorded")
        .doesNotContain("further transfer");
  }

  @Test
  void trackingNumberCanBeCorrected() throws Exception {
    Order order = engine.orders().checkout(cart).orElseThrow();
    engine.orders().ship(order.id(), NewShipment.ofRest().reference("1Z-typo"), "k").orElseThrow();

    shop.performAction(linkOf(page(order), "Change tracking number"), "tracking", "1Z-7");

    assertThat(engine.orders().details(order.id()).orElseThrow().shipments())
        .extracting(Shipment::reference)
        .containsExactly("1Z-7");
  }

  @Test
  void ordersToShipArePagedOldestFirst() throws Exception {
    for (int i = 0; i < 52; i++) {
      engine
          .orders()
          .checkout(Checkout.by(shop.customer("Buyer " + i, 1_900)).item(mug, 1))
          .orElseThrow();
    }
    String first = shop.page("orders?state=AWAITING_SHIPMENT");

    assertThat(textOf(first)).containsSubsequence("|Buyer 0|", "|Buyer 49|");
    assertThat(shop.text(linkOf(first, "More")))
        .containsSubsequence("|Buyer 50|", "|Buyer 51|")
        .doesNotContain("|Buyer 49|");
    assertThat(shop.text("orders")).containsSubsequence("|Buyer 51|", "|Buyer 50|");
  }

  @Test
  void eachPageHasItsOwnTitle() throws Exception {
    Order order = engine.orders().checkout(cart).orElseThrow();
    String pages =
        " orders orders?state=AWAITING_SHIPMENT repayments repayments?stuck=true products coupons reports actions events audit"
            + " engine shortages reversed-orders open-invoices overdue-orders find?q=Ada find?q=nobody find?of=order&q=# act?do=ship&id=# act?do=refund&id=#";
    List<String> titles = new ArrayList<>();
    for (String address : pages.replace("#", order.id().toString()).split(" ", -1)) {
      titles.add(shop.page(address).split("</?title>", -1)[1]);
    }
    assertThat(titles).doesNotHaveDuplicates();
  }

  @Test
  void stoppedCouponOffersNoStopAndIsNamedInBulkConfirmation() throws Exception {
    CouponId staff =
        engine.coupons().create(NewCoupon.of(Money.of(1), 9).named("Staff")).orElseThrow().id();
    engine
        .orders()
        .checkout(cart.coupon(engine.coupons().issue(staff, ada).orElseThrow().id()))
        .orElseThrow();

    assertThat(shop.performAction(linkOf(shop.page("find?q=Staff"), "Stop coupon")))
        .doesNotContain("Stop coupon");
    assertThat(shop.text("act?do=cancel-orders&coupon=" + staff)).contains("|Staff|", "|Ada|");
  }
}

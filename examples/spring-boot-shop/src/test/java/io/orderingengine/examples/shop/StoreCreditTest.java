package io.orderingengine.examples.shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.examples.shop.HttpBrowser.Tab;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Test;

/** A plate costs 14.04 with delivery and tax. */
final class StoreCreditTest extends StorefrontFixture {
  @Test
  void creditPaysPartOnceAndReturnsWithCancellation() {
    long order = buy(plate);
    give(order, 10_00);
    assertThat(browser.get("/store/orders").text()).contains("You have $10.00 in store credit");
    assertThat(browser.get("/store/orders/" + order).text()).contains("Use $10.00");

    assertThat(twice(() -> act(order, "points")))
        .extracting(Tab::text)
        .allMatch(text -> text.contains("Pay $4.04") && !text.contains("Nothing was changed"));
    webhook(order);
    assertThat(browser.get("/store/orders/" + order).text())
        .contains("is confirmed", "Paid with store credit $10.00");
    assertThat(act(order, "cancel").text())
        .contains("To your store credit $10.00 To be refunded To your card or bank account $4.04");
    assertThat(balance(order)).isEqualTo(10_00);
  }

  @Test
  void cancellationToStoreCreditPromisesNothingForTheCard() {
    long order = buy(plate);
    webhook(order);
    OrderId id = OrderId.of(order);

    engine.orders().asStoreCredit().cancel(id).orElseThrow();
    assertThat(browser.get("/store/orders/" + order).text())
        .contains("To your store credit $14.04")
        .doesNotContain("To your card", "We refund any");

    engine.payments().refundStoreCredit(id, Money.of(4_00), id + "/back").orElseThrow();
    assertThat(browser.get("/store/orders/" + order).text())
        .contains("To your store credit $10.04 To be refunded To your card or bank account $4.00");
  }

  @Test
  void paidTopUpIsAmongTheCurrentOrders() {
    UserId user = find(buy(plate)).userId();
    OrderId topUp =
        engine.balances().placeTopUp(user, Money.of(50_00), "top-up").orElseThrow().id();
    engine
        .payments()
        .record(topUp, PaymentEvent.received("pi_top_up_" + topUp, Money.of(50_00)))
        .orElseThrow();

    assertThat(browser.get("/store/orders").text())
        .contains("Order " + topUp + " $50.00 Topped up");
    assertThat(browser.get("/store/orders/" + topUp).text())
        .contains("added this payment to your store credit")
        .doesNotContain("cancelled", "Delivery", "Refunded");
  }

  @Test
  void creditIsOfferedAgainAfterBackAndLogin() {
    long first = buy(plate);
    give(first, 10_00);
    assertThat(act(first, "points").text()).contains("Pay $4.04");
    signUp(browser, email);
    assertThat(act(buy(plate), "points").text()).contains("2 × Plate", "Pay $13.76");
  }

  @Test
  void guestsCreditFromBeforeAndAfterLoginIsHers() {
    long asGuest = buy(plate);
    webhook(asGuest);
    give(asGuest, 9_00);
    assertThat(signUp(browser, email).text()).contains("You have $9.00");
    give(asGuest, 7_00);

    long order = buy(plate);
    assertThat(balance(order)).isEqualTo(9_00);
    assertThat(twice(() -> act(order, "points")))
        .extracting(Tab::text)
        .allMatch(text -> text.contains("is confirmed") && !text.contains("Nothing was changed"));
    assertThat(logIn(shop.newBrowser(), email, PASSWORD).text()).contains("You have $1.96");
  }

  @Test
  void creditOfAnotherPersonInSameBrowserStaysApart() {
    long asGuest = buy(plate);
    webhook(asGuest);
    give(asGuest, 9_00);
    assertThat(signUp(browser, "other-" + email).text()).doesNotContain("store credit");
    assertThat(act(buy(plate), "points").text()).contains("Pay $14.04");
    assertThat(balance(asGuest)).isEqualTo(9_00);
  }

  @Test
  void customerCannotSpendCreditOnOrderOfAnotherGuest() {
    long asGuest = buy(plate);
    give(asGuest, 20_00);
    signUp(browser, "other-" + email);
    assertThat(act(asGuest, "points").text()).contains("Pay $14.04").doesNotContain("store credit");
  }

  @Test
  void creditPaysOnlyWhatCardHasLeft() {
    long order = buy(plate);
    give(order, 50_00);
    engine
        .payments()
        .record(OrderId.of(order), PaymentEvent.received("part", Money.of(4_04)))
        .orElseThrow();
    assertThat(act(order, "points").text()).contains("is confirmed");
    assertThat(balance(order)).isEqualTo(40_00);
  }

  @Test
  void creditDoesNotPayBesideDebit() {
    long order = buy(plate);
    give(order, 50_00);
    act(order, "pay");
    shop.paymentsUnderWay.add(OrderId.of(order));
    assertThat(act(order, "points").text()).contains("Your payment is under way");
    assertThat(balance(order)).isEqualTo(50_00);
  }

  private static void give(long order, long amount) {
    engine.balances().topUp(find(order).userId(), Money.of(amount)).orElseThrow();
  }

  private static long balance(long order) {
    return engine.balances().find(find(order).userId()).orElseThrow().amount().amount();
  }
}

package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the action that turns store credit into a refund to the card. */
final class StoreCreditActionTest {
  private static final String TITLE = "Refund store credit";

  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Order order =
      shop.payByCard(Checkout.by(shop.customer("Ada", 0)).item(shop.mug(2_140), 2), "card");

  @BeforeEach
  void giveCredit() {
    assertThat(shop.orderPage(order.id())).doesNotContain(TITLE);
    shop.engine.orders().asStoreCredit().refundGoodwill(order.id(), Money.of(2_140)).orElseThrow();
  }

  private String form() {
    return shop.page(linkOf(shop.orderPage(order.id()), TITLE));
  }

  @Test
  void reviewedCreditIsRefundedOnce() throws Exception {
    String review = shop.review(form(), "note", "asked by phone");
    assertThat(textOf(review))
        .contains(
            "$21.40 is taken from the customer's balance.", ": $21.40 to the original payments|");

    for (ConsoleFixture process : List.of(shop, shop, ConsoleFixture.inDollars(store))) {
      assertThat(textOf(process.submitForm(review)))
          .contains("The store credit was taken back.", "of $21.40 was taken back", "by phone")
          .doesNotContain(TITLE);
    }
    assertThat(shop.engine.payments().pendingRefunds(order.id()))
        .map(PendingRefund::amount)
        .containsExactly(Money.of(2_140));
  }

  @Test
  void partOfUnspentCreditCanBeRefunded() throws Exception {
    assertThat(form()).contains("name=\"amount\"");

    shop.submitForm(shop.review(form(), "amount", "10", "note", "asked by phone"));

    assertThat(pending()).containsExactly(1_000L);
  }

  private ConsoleFixture hiding(String codes) {
    return ConsoleFixture.withRules(
        store, new ActionRules(Money.ZERO, null, Set.of(codes.split(",")), List.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"refund-store-credit", "refund,refund-items"})
  void hiddenActionIsNeitherOfferedNorAccepted(String hidden) throws Exception {
    ConsoleFixture limited = hiding(hidden);
    String address = "/ordering-engine/act?do=refund-store-credit&id=" + order.id();

    assertThat(limited.send(post(address)).getStatus()).isEqualTo(400);
    assertThat(
            limited.send(ConsoleFixture.form(shop.review(form(), "note", "by phone"))).getStatus())
        .isEqualTo(400);
    assertThat(limited.send(get(address)).getContentAsString()).doesNotContain(TITLE);
    assertThat(limited.orderPage(order.id())).doesNotContain(TITLE);
    assertThat(shop.engine.payments().pendingRefunds(order.id())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"refund", "refund-items"})
  void actionStaysWhileAnotherRefundIsAllowed(String hidden) {
    assertThat(hiding(hidden).orderPage(order.id())).contains(TITLE);
  }

  @Test
  void buttonNamesWhatTheCardAlreadyHas() {
    shop.engine
        .payments()
        .record(order.id(), PaymentEvent.refunded("card", "dashboard", Money.of(1_000)))
        .orElseThrow();

    assertThat(form())
        .contains("$11.40 to the original payments, $10.00 that the customer already has");
  }

  @Test
  void spentCreditNamesTheWayOut() {
    spend(2_140);

    assertThat(form())
        .contains("the balance holds only $0.00. First cancel or refund the order")
        .doesNotContain("name=\"note\"");
  }

  private void spend(long amount) {
    shop.engine.balances().withdraw(order.userId(), Money.of(amount)).orElseThrow();
  }

  private List<Long> pending() {
    return shop.engine.payments().pendingRefunds(order.id()).stream()
        .map(refund -> refund.amount().amount())
        .toList();
  }

  @Test
  void whatIsLeftIsOfferedReviewedAndRefundedOnce() throws Exception {
    spend(140);
    String review = shop.review(form(), "note", "by phone");
    assertThat(textOf(review))
        .contains("has $20.00 left", "$20.00 is taken", ": $20.00 to the original payments|");
    assertThat(pending()).isEmpty();

    for (ConsoleFixture process : List.of(shop, shop, ConsoleFixture.inDollars(store))) {
      assertThat(textOf(process.submitForm(review))).contains("The store credit was taken back.");
    }
    assertThat(pending()).containsExactly(2_000L);
    assertThat(textOf(shop.orderPage(order.id())))
        .contains("keeps $1.40 of that credit", "by phone")
        .doesNotContain("store credit instead");
  }

  @Test
  void onlyTheReviewedAmountIsTakenAlthoughTheBalanceChanges() throws Exception {
    spend(140);
    String review = shop.review(form(), "note", "by phone");
    spend(500);
    assertThat(textOf(shop.submitForm(review))).contains("has $15.00 left");
    assertThat(pending()).isEmpty();

    shop.engine.balances().topUp(order.userId(), Money.of(9_000)).orElseThrow();
    shop.submitForm(review);
    assertThat(pending()).containsExactly(2_000L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "all", "20.01"})
  void wrongAmountIsRefused(String amount) throws Exception {
    spend(140);
    assertThat(shop.send(ConsoleFixture.form(form(), "amount", amount)).getStatus()).isEqualTo(400);
    assertThat(pending()).isEmpty();
  }

  private int script(ConsoleFixture console, String code, String fields) throws Exception {
    String address = "/ordering-engine/act?do=" + code + "&id=" + order.id() + fields;
    return console.send(post(address)).getStatus();
  }

  @Test
  void scriptTakesItsAmountOrElseAllOrNothing() throws Exception {
    spend(140);

    assertThat(script(shop, "refund-store-credit", "")).isEqualTo(409);
    assertThat(script(hiding("refund-store-credit"), "refund-store-credit", "&amount=5"))
        .isEqualTo(400);
    assertThat(script(shop, "refund-store-credit", "&amount=5")).isEqualTo(303);
    assertThat(pending()).containsExactly(500L);
  }

  /** The two calls store different fingerprints, which a repeated form must match. */
  @Test
  void wholeCreditIsRefundedThroughTheCallWithoutAnAmount() throws Exception {
    assertThat(script(shop, "refund-store-credit", "&amount=21.40&key=k")).isEqualTo(303);

    assertThat(shop.engine.payments().refundStoreCredit(order.id(), "k").wasReplayed()).isTrue();
  }

  @Test
  void partOfTheCreditIsRefundedThroughTheCallWithAnAmount() throws Exception {
    assertThat(script(shop, "refund-store-credit", "&amount=5&key=k")).isEqualTo(303);

    assertThat(
            shop.engine.payments().refundStoreCredit(order.id(), Money.of(500), "k").wasReplayed())
        .isTrue();
  }
}

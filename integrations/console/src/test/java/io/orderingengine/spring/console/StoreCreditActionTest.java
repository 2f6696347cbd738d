package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.get;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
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
  private static final String TITLE = "Refund credit to card";

  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Order order =
      shop.payByCard(Checkout.by(shop.customer("Ada", 0)).item(shop.mug(2_140), 2), "card");

  @BeforeEach
  void giveCredit() {
    assertThat(shop.orderPage(order.id())).doesNotContain(TITLE);
    shop.engine.orders().asStoreCredit().refund(order.id(), Money.of(2_140)).orElseThrow();
  }

  private String form() {
    return shop.loadedPage(linkOf(shop.orderPage(order.id()), TITLE));
  }

  @Test
  void reviewedCreditIsRefundedOnce() throws Exception {
    String review = shop.review(form(), "note", "asked by phone");
    assertThat(textOf(review))
        .contains("$21.40 is taken from the customer's balance.", ": $21.40 through the provider|");

    for (ConsoleFixture process : List.of(shop, shop, ConsoleFixture.inDollars(store))) {
      assertThat(textOf(process.submitForm(review)))
          .contains("The store credit was taken back.", "of $21.40 was taken back", "by phone")
          .doesNotContain(TITLE);
    }
    assertThat(shop.engine.payments().pendingRefunds(order.id()))
        .map(PendingRefund::amount)
        .containsExactly(Money.of(2_140));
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
        .contains("$11.40 through the provider, $10.00 that the customer already has");
  }

  @Test
  void spentCreditNamesTheWayOut() {
    shop.engine.balances().withdraw(order.userId(), Money.of(140)).orElseThrow();

    assertThat(form())
        .contains("the balance holds only $20.00. First cancel or refund the order")
        .doesNotContain("name=\"note\"");
  }
}

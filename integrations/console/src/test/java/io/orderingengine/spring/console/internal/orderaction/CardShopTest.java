package io.orderingengine.spring.console.internal.orderaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the console of a shop without prepaid balances neither shows nor fills one. */
final class CardShopTest {
  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final UserId guest = shop.customer("Guest", 0);
  private final Order order = shop.payByCard(Checkout.by(guest).item(shop.mug(37_90), 1), "pi_1");

  private ConsoleFixture withHiddenCredit() {
    return ConsoleFixture.withRules(
        store, new ActionRules(Money.of(100), null, Set.of("store-credit"), List.of()));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void storeCreditIsNeitherOfferedNorGrantedByDefaultOrIfHidden(boolean isHidden) throws Exception {
    ConsoleFixture cards = isHidden ? withHiddenCredit() : shop;
    shop.engine.orders().refundGoodwill(order.id(), Money.of(1)).orElseThrow();
    var unused =
        shop.sendRefunds(
            request -> {
              throw new RefundRefusedException("too old");
            });
    String ofOrder = "&refundTo=credit&id=" + order.id();

    for (String action :
        List.of(
            "cancel" + ofOrder,
            "refund&amount=1" + ofOrder,
            "refund-items&unshipped-" + order.items().get(0).id() + "=1" + ofOrder,
            "credit-refund&repayment="
                + shop.engine.payments().pendingRefunds(order.id()).get(0).id()
                + ofOrder,
            "add-credit&amount=1&note=x&id=" + guest)) {
      var response = cards.send(post("/ordering-engine/act?do=" + action));
      assertThat(response.getStatus()).as(action).isEqualTo(400);
      assertThat(response.getContentAsString())
          .as(action)
          .contains(isHidden ? "has turned off" : "console-credit-limit");
    }

    assertThat(shop.engine.balances().find(guest).orElseThrow().amount()).isEqualTo(Money.ZERO);
    assertThat(cards.orderPage(order.id())).contains("try-again").doesNotContain("credit-refund");
    assertThat(cards.page("repayments")).doesNotContain("credit-refund");
    for (String form : List.of("cancel", "refund", "refund-items")) {
      assertThat(cards.page("act?do=" + form + "&id=" + order.id())).doesNotContain("refundTo");
    }
    assertThat(cards.page("find?of=customer&q=" + guest)).doesNotContain("add-credit");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void earlierCreditCanStillGoBackToTheCard(boolean isHidden) throws Exception {
    shop.engine.orders().asStoreCredit().cancel(order.id()).orElseThrow();
    ConsoleFixture cards = isHidden ? withHiddenCredit() : shop;

    cards.reviewAndSubmit(cards.page("act?do=refund-store-credit&id=" + order.id()));

    assertThat(shop.engine.payments().pendingRefunds(order.id()))
        .map(PendingRefund::amount)
        .containsExactly(Money.of(37_90));
  }

  @Test
  void cancellationFormNamesOneDestination() {
    assertThat(shop.page("act?do=cancel&id=" + order.id()))
        .contains("$37.90 to the original payments")
        .doesNotContain("to the balance");
  }

  @Test
  void pagesLeaveTheBalanceOutButTheExportKeepsItsColumns() throws Exception {
    assertThat(ConsoleFixture.textOf(shop.page("find?of=customer&q=" + guest)))
        .doesNotContain("Top-up", "Balance");
    assertThat(shop.text("reports")).contains("$37.90").doesNotContain("|Balance|");
    assertThat(shop.page("reports.csv")).contains("Sales (Balance)");
  }

  @Test
  void storeCreditCanBeEnabledWithoutTheActionsThatCreateMoney() throws Exception {
    var rules = new ActionRules(Money.of(1), null, Set.of("add-credit", "take-credit"), List.of());
    ConsoleFixture credit = ConsoleFixture.withRules(store, rules);

    credit.reviewAndSubmit(credit.page("act?do=cancel&id=" + order.id()), "refundTo", "credit");

    assertThat(shop.engine.balances().find(guest).orElseThrow().amount())
        .isEqualTo(Money.of(37_90));
    assertThat(credit.page("find?of=customer&q=" + guest))
        .doesNotContain("add-credit", "take-credit");
  }
}

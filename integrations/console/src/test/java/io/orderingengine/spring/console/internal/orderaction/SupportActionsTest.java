package io.orderingengine.spring.console.internal.orderaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.OutageSimulatingStore;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.user.UserId;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Tests exchanges, store credit, added credit and notes. */
final class SupportActionsTest {
  private final OutageSimulatingStore store = new OutageSimulatingStore();
  private final ConsoleFixture shop = ConsoleFixture.withCreditLimit(store, 20);
  private final ConsoleFixture otherProcess = ConsoleFixture.withCreditLimit(store, 20);
  private final List<ProductOptionId> sizes = shop.shirt(50);
  private final UserId ada = shop.customer("Ada", 0);
  private final Checkout cart = Checkout.by(ada).item(sizes.get(0), 2);

  private long balance() {
    return shop.engine.balances().find(ada).orElseThrow().amount().amount();
  }

  private String form(String action, Object id) throws Exception {
    return shop.page("act?do=" + action + "&id=" + id);
  }

  @Test
  void exchangeTakesEffectOnceAndOnlyWithinTheProduct() throws Exception {
    Order order = shop.payByCard(cart, "card");
    String form = form("exchange", order.id());
    String row = "unshipped-" + order.items().get(0).id();
    String[] typed = {row, "2", "replacement-" + row, "" + sizes.get(1), "restock", "false"};

    assertThat(shop.submitForm(form)).contains("exactly one row", "M: 10 available");
    assertThat(shop.submitForm(form, row, "1", "replacement-" + row, "" + shop.mug(900)))
        .contains("Nothing was changed");
    assertThat(shop.submitForm(form, typed)).contains("Units exchanged: 2.");
    assertThat(otherProcess.submitForm(form, typed)).contains("took effect only the first time");
    assertThat(shop.engine.catalog().findOptions(sizes).values())
        .extracting(ProductOption::stock)
        .containsExactly(8L, 8L);
    assertThat(shop.text("actions")).contains("|Exchange|", "S → M");
  }

  @Test
  void storeCreditNeedsAPreviewOfTheSubmittedAmount() throws Exception {
    Order order = shop.payByCard(cart, "card");
    String review =
        shop.submitForm(form("refund", order.id()), "amount", "10", "refundTo", "credit");
    review = shop.submitForm(review, "amount", "30", "refundTo", "credit");

    assertThat(review).contains("Refund an amount: 30 to the balance");
    assertThat(balance()).isZero();
    assertThat(ConsoleFixture.textOf(shop.submitForm(review, "refundTo", "credit")))
        .contains("Refunded 30 to the customer's balance.");
    assertThat(otherProcess.submitForm(review, "refundTo", "credit"))
        .contains("only the first time");
    assertThat(balance()).isEqualTo(30);
  }

  @Test
  void cancellationAsStoreCreditLeavesNoPendingRefund() throws Exception {
    var cards = ConsoleFixture.withCreditLimit(InMemoryStore.create(), 1);
    OrderId id =
        cards.payByCard(Checkout.by(cards.customer("Ada", 0)).item(cards.mug(50), 1), "card").id();

    assertThat(cards.reviewAndSubmit(cards.page("act?do=cancel&id=" + id), "refundTo", "credit"))
        .contains("50 was credited");
    assertThat(cards.engine.payments().pendingRefunds(id)).isEmpty();
  }

  @Test
  void creditNeedsALimitANoteAndTheOperatorRole() throws Exception {
    String form = form("add-credit", ada);
    var withoutLimit = new ConsoleFixture(store);

    assertThat(withoutLimit.page(EntityType.CUSTOMER.url(ada.value())))
        .doesNotContain("Add credit");
    assertThat(withoutLimit.submitForm(form, "amount", "1", "note", "late"))
        .contains("console-credit-limit");
    assertThat(shop.submitForm(form, "amount", "21", "note", "late"))
        .contains("exceeds the limit of 20");
    assertThat(shop.submitForm(form, "amount", "20", "note", " ")).contains("Enter a note");
    assertThat(shop.submitForm(form("take-credit", ada), "amount", "1", "note", "typo"))
        .contains("Insufficient balance");
    shop.user = "vera";
    shop.role = "ADMIN";
    assertThat(shop.submitForm(form, "amount", "20", "note", "late"))
        .contains("do not have permission");
    assertThat(balance()).isZero();
  }

  @Test
  void twoOperatorsAtTheSameInstantAddCreditOnce() throws Exception {
    String second = form("add-credit", ada);
    var other =
        new FutureTask<>(() -> otherProcess.submitForm(second, "amount", "20", "note", "late"));
    store.beforeNextCommit(other);

    assertThat(shop.submitForm(form("add-credit", ada), "amount", "15", "note", "late"))
        .contains("out of date");
    assertThat(other.get()).contains("20 was credited");
    assertThat(balance()).isEqualTo(20);
  }

  @Test
  void creditCanBeAddedAgainAfterItWasTakenBack() throws Exception {
    for (String action : List.of("add-credit", "take-credit", "add-credit")) {
      shop.submitForm(form(action, ada), "amount", "20", "note", "late");
    }
    assertThat(balance()).isEqualTo(20);
  }

  @Test
  void bulkActionKeepsItsNoteAfterAnInterruption() throws Exception {
    Order order = shop.payByCard(cart, "card");
    store.commitsLeft.set(0);
    String interrupted =
        shop.submitForm(shop.page("act?do=cancel-orders&option=" + sizes.get(0)), "note", "recall");
    store.commitsLeft.set(Integer.MAX_VALUE);
    shop.submitForm(interrupted);

    assertThat(shop.orderPage(order.id())).contains("bulk action of 1: recall");
  }
}

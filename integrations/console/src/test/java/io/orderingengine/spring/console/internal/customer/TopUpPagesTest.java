package io.orderingengine.spring.console.internal.customer;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how the console shows top-ups. Ada has topped up $20.00, and has spent $15.80. */
final class TopUpPagesTest {
  private final ConsoleFixture shop = ConsoleFixture.inDollars(InMemoryStore.create());
  private final UserId ada = shop.customer("Ada", 0);
  private final OrderId topUp = place("first");
  private OrderId purchase;

  private OrderId place(String key) {
    return shop.engine.balances().placeTopUp(ada, Money.of(2_000), key).orElseThrow().id();
  }

  @BeforeEach
  void payAndBuy() {
    record(PaymentEvent.received("pi_1", Money.of(2_000)));
    purchase =
        shop.engine.orders().checkout(Checkout.by(ada).item(shop.mug(1_580), 1)).orElseThrow().id();
  }

  private void record(PaymentEvent event) {
    shop.engine.payments().record(topUp, event).orElseThrow();
  }

  private String customerPage() throws Exception {
    return shop.text("find?of=customer&q=" + ada);
  }

  @Test
  void nothingCallsAPaidTopUpCancelledOrStoreCredit() throws Exception {
    shop.engine.balances().payOut(ada, Money.of(400), "k").orElseThrow();
    String page = textOf(shop.page("find?q=pi_1"));
    String export = shop.page("orders.csv");

    assertThat(page)
        .contains(
            "Topped up",
            "Received $20.00 (pi_1), and added it to the balance.",
            "pi_1, Payout",
            "Took $4.00 from the balance")
        .doesNotContain("Refunded by provider");
    assertThat(export).contains("Topped up");
    assertThat(shop.page("payments.csv")).contains("pi_1");
    assertThat(shop.text("repayments")).contains("Payout");
    assertThat(List.of(page, export, customerPage()))
        .noneMatch(text -> text.matches("(?is).*(cancelled|store credit).*"));
    assertThat(shop.text("products")).doesNotContain("top-up");
  }

  @Test
  void debtIsShownOnHerPageAndAfterARefundToHerBalance() throws Exception {
    record(PaymentEvent.reversed("pi_1", "dp_1", Money.of(2_000)));

    assertThat(textOf(shop.page(""))).doesNotContain(" warnings.");
    assertThat(textOf(shop.orderPage(topUp))).containsPattern("Chargebacks\\W+-\\$20.00");
    assertThat(textOf(shop.page("reports")))
        .containsPattern("Chargebacks and corrections\\W+\\$20.00");
    assertThat(customerPage()).contains("Amounts due", "$15.80");
    assertThat(textOf(shop.performAction(linkOf(shop.orderPage(purchase), "Cancel order"))))
        .contains(
            "$15.80 was credited to the balance.", "The customer owes $15.80 on other orders.");

    shop.performAction("act?do=collect&id=" + topUp);
    assertThat(customerPage()).doesNotContain("Amounts due");
  }

  @Test
  void refusedPayoutCanReturnToTheBalance() throws Exception {
    shop.engine.balances().payOut(ada, Money.of(400), "k").orElseThrow();
    MaintenanceSettings.of(shop.engine.maintenance())
        .refundHandler(
            request -> {
              throw new RefundRefusedException("too old");
            });
    assertThat(shop.engine.maintenance().runOnce(MaintenanceTask.REFUNDS).failures()).hasSize(1);

    String form = shop.page(linkOf(shop.orderPage(topUp), "Return to balance"));

    assertThat(textOf(form)).doesNotContainIgnoringCase("store credit");
    assertThat(textOf(shop.submitForm(form)))
        .contains("The payout of $4.00 went back to the balance.");
    assertThat(customerPage()).contains("Payout returned to balance");
  }

  @Test
  void recordingAPaymentSaysThatItGoesToTheBalance() throws Exception {
    String page = shop.orderPage(place("second"));

    assertThat(page).doesNotContain("Waive", "before payment");
    assertThat(textOf(shop.review(shop.page(linkOf(page, "Record payment")))))
        .contains("This adds $20.00 to the customer's balance");
  }

  @Test
  void wholeEmailAddressFindsOnlyItsCustomer() throws Exception {
    for (String name : List.of("ann", "joann")) {
      shop.engine.users().register(NewUser.named(name).email(name + "@shop.example")).orElseThrow();
    }

    assertThat(textOf(shop.page("find?q=Ann@shop.example")))
        .contains("ann@shop.example")
        .doesNotContain("joann");
    assertThat(textOf(shop.page("find?of=name&q=Ann@shop.example"))).contains("joann");
  }
}

package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PaymentActionsTest {
  private ConsoleFixture shop = ConsoleFixture.inDollars(InMemoryStore.create());

  private Order placed() {
    Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(shop.mug(3_800), 1);
    return shop.engine.orders().place(cart).orElseThrow();
  }

  private String form(Order order, String link) throws Exception {
    return shop.page(linkOf(shop.page("find?q=%23" + order.id()), link));
  }

  private List<PendingRefund> pending(Order order) {
    return shop.engine.payments().pendingRefunds(order.id());
  }

  private void pay(Order order, String reference, long amount) {
    shop.engine
        .payments()
        .record(order.id(), PaymentEvent.received(reference, Money.of(amount)))
        .orElseThrow();
  }

  private Order cancelledAfterCardPayment() {
    Order order = placed();
    pay(order, "ch_1", 3_800);
    return shop.engine.orders().cancel(order.id()).orElseThrow();
  }

  @Test
  void exactPaymentIsRecordedWithoutReviewStep() throws Exception {
    Order order = placed();
    String form = form(order, "Record payment");

    assertThat(textOf(shop.submitForm(form, "bankReference", "SEPA-9")))
        .contains(
            "|Paid by card or transfer|SEPA-9|$38.00|",
            "|Received $38.00 (SEPA-9). The order is paid.|staff (console)|");
    assertThat(shop.find(order).status()).isEqualTo(OrderStatus.PAID);
  }

  @Test
  void overpaymentRequiresConfirmationBeforeItIsRecorded() throws Exception {
    Order order = placed();
    String review =
        shop.submitForm(form(order, "Record payment"), "bankReference", "SEPA-9", "amount", "3800");
    assertThat(textOf(review)).contains("Nothing was changed yet", "the excess of $3,762.00");
    String second = shop.submitForm(review, "amount", "380");
    assertThat(textOf(second)).contains("the excess of $342.00");
    assertThat(shop.find(order)).isEqualTo(order);

    shop.submitForm(second);
    assertThat(pending(order)).extracting(PendingRefund::amount).containsExactly(Money.of(34_200));
  }

  @Test
  void formIsRejectedIfPaymentArrivedAfterFormWasOpened() throws Exception {
    Order order = placed();
    String form = form(order, "Record payment");
    pay(order, "manual-1", 1_000);

    assertThat(textOf(shop.submitForm(form, "bankReference", "SEPA-9")))
        .contains("out of date", "already has a payment of $10.00: 1", "the excess of $10.00");
    assertThat(
            textOf(
                shop.submitForm(
                    form(order, "Record payment"), "bankReference", "2", "amount", "18")))
        .contains("This records $18.00, and $10.00 remains due.");
    assertThat(shop.find(order).toPay()).isEqualTo(Money.of(2_800));
  }

  @Test
  void manualRefundIsRejectedWhileProviderCallIsInProgress() throws Exception {
    Order order = cancelledAfterCardPayment();
    String form = shop.page("repayments");
    List<String> answers = new ArrayList<>();
    RefundHandler provider =
        request -> {
          String again = shop.submitForm(form);
          answers.add(textOf(again));
          answers.add(textOf(shop.submitForm(again)));
          throw new IllegalStateException("the card has expired");
        };
    MaintenanceSettings.of(shop.engine.maintenance()).refundHandler(provider);
    var unused = shop.engine.maintenance().runOnce();

    assertThat(answers.get(0)).contains("out of date", "|Sending|");
    assertThat(answers.get(1)).contains("A refund is being sent");
    assertThat(shop.text("")).contains("failed: the card has expired");
    String afterFailure = shop.submitForm(form);
    assertThat(textOf(afterFailure)).contains("out of date", "First check in the provider");
    shop.submitForm(afterFailure);
    assertThat(pending(order)).isEmpty();
    assertThat(textOf(shop.submitForm(form))).contains("no longer pending");
  }

  @Test
  void refundCannotBeMarkedAsSentAfterChargeback() throws Exception {
    Order order = cancelledAfterCardPayment();
    String form = shop.page("repayments");
    shop.engine
        .payments()
        .record(order.id(), PaymentEvent.reversed("ch_1", "dp_1", Money.of(3_800)))
        .orElseThrow();

    assertThat(textOf(shop.submitForm(form))).contains("no longer pending");
    assertThat(shop.text("find?q=%23" + order.id()))
        .contains("|Chargebacks|-$38.00|Paid less refunds|$0.00|")
        .containsOnlyOnce("|$38.00 was charged back (dp_1).|")
        .doesNotContain("Refunded by provider", "Refunded manually");
  }

  @Test
  void failedRefundIsShownAndRetried() throws Exception {
    Order order = cancelledAfterCardPayment();
    MaintenanceReport failed =
        shop.sendRefunds(
            request -> {
              throw new RefundRefusedException("<card expired>");
            });
    assertThat(failed.failures()).hasSize(1);
    assertThat(shop.text("")).contains("A refund of $38.00", "failed: <card expired>");

    assertThat(shop.sendRefunds(request -> "re_1").sentRefunds()).isZero();

    shop.submitForm(shop.page(linkOf(shop.page("repayments"), "Retry refund")));
    assertThat(shop.sendRefunds(request -> "re_1").sentRefunds()).isOne();
    assertThat(pending(order)).isEmpty();
  }

  @Test
  void pendingRefundsAreListedWithDefaultSettings() throws Exception {
    shop = new ConsoleFixture();
    Order order = cancelledAfterCardPayment();
    shop.submitForm(shop.page("repayments"));
    assertThat(pending(order)).isEmpty();

    Order other = placed();
    shop.submitForm(
        shop.submitForm(form(other, "Record payment"), "bankReference", "SEPA-2", "amount", "800"));
    assertThat(shop.find(other).toPay()).isEqualTo(Money.of(3_000));
  }

  @Test
  void cancellingARecordedPaymentLeavesAPendingRefund() throws Exception {
    Order order = placed();
    shop.submitForm(form(order, "Record payment"), "bankReference", "SEPA-1");

    assertThat(textOf(shop.submitForm(form(order, "Cancel order"))))
        .contains("The order was cancelled.");
    assertThat(pending(order)).extracting(PendingRefund::amount).containsExactly(Money.of(3_800));
  }

  @Test
  void manualRefundIsNotShownAsProviderRefund() throws Exception {
    Order order = cancelledAfterCardPayment();
    shop.submitForm(shop.page("repayments"));
    assertThat(shop.text("find?q=%23" + order.id()))
        .contains("|Refunded manually|-$38.00|", "|The refund of $38.00 was paid manually.|")
        .doesNotContain("Refunded by provider", "The provider refunded");
    shop.language = "ko";
    assertThat(shop.text("find?q=%23" + order.id())).contains("|수동 환불|");
  }

  private Order withDashboardRefund() {
    Order order = placed();
    pay(order, "ch_" + order.id(), 3_800);
    PaymentEvent goodwill = PaymentEvent.refunded("ch_" + order.id(), "re_1", Money.of(300));
    return shop.engine.payments().record(order.id(), goodwill).orElseThrow();
  }

  @Test
  void cancellationDeductsAmountAlreadyRefundedByProvider() throws Exception {
    Order order = withDashboardRefund();
    assertThat(shop.text("find?q=%23" + order.id()))
        .contains(
            "| |To ship|Customer|",
            "|Refunded by provider|-$3.00|Paid less refunds|$35.00|Amount due|$0.00|",
            "|$3.00 was refunded directly at the provider (re_1).|")
        .containsOnlyOnce("Amount due");
    String form = form(order, "Cancel order");
    assertThat(textOf(form)).contains("The customer is refunded $35.00");
    shop.submitForm(form);
    assertThat(pending(order)).extracting(PendingRefund::amount).containsExactly(Money.of(3_500));
  }

  @Test
  void cancellationRestoresBalanceEvenIfProviderReturnedTooMuch() throws Exception {
    UserId ada = shop.customer("Ada", 1_000);
    Checkout cart = Checkout.by(ada).item(shop.mug(3_800), 1).fromBalance(Money.of(1_000));
    Order order = shop.engine.orders().place(cart).orElseThrow();
    pay(order, "ch_1", 2_800);
    for (PaymentEvent event :
        List.of(
            PaymentEvent.refunded("ch_1", "re_1", Money.of(500)),
            PaymentEvent.reversed("ch_1", "dp_1", Money.of(2_800)))) {
      shop.engine.payments().record(order.id(), event).orElseThrow();
    }
    String form = form(order, "Cancel order");

    shop.submitForm(form);

    assertThat(textOf(form)).contains("The customer is refunded $10.00");
    assertThat(shop.engine.balances().find(ada).orElseThrow().amount()).isEqualTo(Money.of(1_000));
  }

  @Test
  void earlierProviderRefundIsShownWhenRefundingOrder() throws Exception {
    Order order = withDashboardRefund();
    String form = form(order, "Refund an amount");
    assertThat(textOf(form)).contains("The order holds only $35.00");
    assertThat(textOf(shop.reviewAndSubmit(form, "amount", "10")))
        .contains("$3.00 of the refund is not sent");
    assertThat(pending(order)).extracting(PendingRefund::amount).containsExactly(Money.of(700));
    assertThat(textOf(form(order, "Refund an amount"))).doesNotContain("holds only");
    assertThat(textOf(form(order, "Cancel order"))).contains("The customer is refunded $28.00");
  }

  @Test
  void bulkRefundShowsAmountAlreadyRefundedByProvider() throws Exception {
    Order order = withDashboardRefund();
    assertThat(shop.performAction("act?do=refund-orders&option=" + order.items().get(0).optionId()))
        .contains("|$38.00|", "|Already returned, not sent again|$3.00|");
  }

  @Test
  void paymentsWithoutAReferenceAreEachRecordedOnce() throws Exception {
    Order first = placed();
    Order second = placed();
    shop.submitForm(form(first, "Record payment"));
    String review = shop.submitForm(form(second, "Record payment"), "amount", "19");
    shop.submitForm(review);
    assertThat(shop.submitForm(review, "key", "another tab")).contains("is already recorded");
    assertThat(shop.find(second).toPay()).isEqualTo(Money.of(1_900));

    shop.submitForm(form(second, "Record payment"));

    assertThat(List.of(shop.find(first), shop.find(second)))
        .extracting(Order::status)
        .containsOnly(OrderStatus.PAID);
  }

  @Test
  void referenceOfAnotherOrderIsExplained() throws Exception {
    var till = new ConsoleFixture();
    Checkout cart = Checkout.by(till.customer("Ada", 0)).item(till.mug(50), 1);
    OrderId first = till.engine.orders().place(cart).orElseThrow().id();
    OrderId second = till.engine.orders().place(cart).orElseThrow().id();
    till.performAction("act?do=confirm&id=" + first, "bankReference", "cash");

    assertThat(till.performAction("act?do=confirm&id=" + second, "bankReference", "cash"))
        .contains("“cash” already identifies a payment of order " + first, "leave the field empty");
    assertThat(till.performAction("act?do=confirm&id=" + second))
        .contains("Recorded a payment of 50");
  }
}

package io.orderingengine.spring.console.internal.refund;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.Orders;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the refunds that staff must transfer. */
final class TransferRefundsTest {
  private static final String PROVIDER_WORDS = "(?i)provider|card(?! or transfer)|dashboard";

  private final ConsoleFixture shop = ConsoleFixture.withCreditLimit(InMemoryStore.create(), 1);
  private final Orders orders = shop.engine.orders();
  private final Payments payments = shop.engine.payments();
  private final UserId ada = shop.customer("Ada", 0);
  private final ProductOptionId mug = shop.mug(500);
  private final Checkout cart = Checkout.by(ada).item(mug, 1);

  private void receive(OrderId order, String paymentId, long amount) {
    payments.record(order, PaymentEvent.received(paymentId, Money.of(amount))).orElseThrow();
  }

  private OrderId mixedOrder() {
    OrderId id = orders.place(cart).orElseThrow().id();
    receive(id, "manual-7", 300);
    receive(id, "pi_1", 200);
    return id;
  }

  private OrderId cancelled(String paymentId) {
    return orders.cancel(shop.payByCard(cart, paymentId).id()).orElseThrow().id();
  }

  private void runCardProvider() {
    var unused =
        shop.sendRefunds(
            request -> {
              if (!request.paymentId().startsWith("pi_")) {
                throw new UnknownPaymentException(request.paymentId());
              }
              return "re_" + request.key();
            });
  }

  private void runBankThatThrows(Exception failure) {
    var unused =
        shop.sendRefunds(
            new RefundHandler() {
              @Override
              public String refund(RefundRequest request) throws Exception {
                throw failure;
              }

              @Override
              public boolean sendsTransfers() {
                return true;
              }
            });
  }

  /** Returns the Refunds page with only the form of the refund to transfer. */
  private String formInList() {
    String page = shop.page("repayments");
    int row = page.indexOf("Transfer 300");
    return "<main>" + page.substring(row, page.indexOf("</tr>", row));
  }

  @ParameterizedTest
  @ValueSource(strings = {"list", "link", "form"})
  void refundIsMarkedAfterMaintenanceAndAWebhookHaveChangedItsOrder(String openPage)
      throws Exception {
    OrderId id = orders.cancel(mixedOrder()).orElseThrow().id();
    String list = formInList();
    String link = linkOf(shop.orderPage(id), "Mark as refunded");
    String form = shop.page(link);

    shop.advanceTime(Duration.ofMinutes(1));
    runCardProvider();
    receive(id, "pi_late", 40);
    runCardProvider();
    String result =
        shop.submitForm(
            switch (openPage) {
              case "list" -> list;
              case "link" -> shop.page(link);
              default -> form;
            });

    assertThat(result).doesNotContain("out of date");
    assertThat(payments.pendingRefunds(id)).isEmpty();
    assertThat(textOf(shop.orderPage(id))).contains("|Refunded manually|-300|");
  }

  @Test
  void formThatMeetsTheRefundOfACardCanBeSubmittedAgain() throws Exception {
    OrderId id = orders.cancel(mixedOrder()).orElseThrow().id();
    String form = formInList();
    List<String> answers = new ArrayList<>();

    var unused =
        shop.sendRefunds(
            request -> {
              answers.add(shop.submitForm(form));
              return "re_" + request.key();
            });
    shop.submitForm(answers.get(0));

    assertThat(answers.get(0)).contains("Submit again when that attempt has ended");
    assertThat(textOf(shop.orderPage(id)))
        .contains("|Refunded by provider|-200|Refunded manually|-300|");
  }

  @Test
  void refundThatACorrectionHasLoweredIsNotMarked() throws Exception {
    OrderId id = orders.cancel(mixedOrder()).orElseThrow().id();
    String form = formInList();
    payments.correctPayment(id, "manual-7", Money.of(30)).orElseThrow();

    assertThat(shop.submitForm(form)).contains("no longer pending");
    assertThat(payments.pendingRefunds(id)).map(PendingRefund::amount).contains(Money.of(30));
  }

  @Test
  void attemptThatMayHaveSentTheTransferNeedsALookAtTheBank() throws Exception {
    OrderId id = cancelled("manual-7");
    String form = shop.page("repayments");
    runBankThatThrows(new IOException("timeout"));

    assertThat(textOf(shop.submitForm(form)))
        .contains("out of date", "First check at your bank")
        .doesNotContainPattern(PROVIDER_WORDS);
    assertThat(payments.pendingRefunds(id)).hasSize(1);
    assertThat(shop.page("transfers.csv").lines()).hasSize(1);
  }

  @Test
  void banksRefusalIsShownAndCanBeRetried() {
    cancelled("manual-7");
    runBankThatThrows(new RefundRefusedException("account closed"));

    assertThat(textOf(shop.page("repayments"))).contains("account closed", "Retry refund");
  }

  @Test
  void storedErrorOfACardProviderIsNotShown() {
    OrderId id = cancelled("manual-7");
    runBankThatThrows(new UnknownPaymentException("manual-7"));

    assertThat(payments.pendingRefunds(id)).map(PendingRefund::lastError).doesNotContainNull();
    assertNoProviderIn(List.of(shop.page(""), shop.orderPage(id), shop.page("repayments")));
  }

  @ParameterizedTest
  @CsvSource({
    "cancel&id=ORDER, note, x",
    "refund&id=ORDER, amount, 100",
    "refund-items&id=ORDER, unshipped-ITEM, 1",
    "cancel-orders&option=MUG, note, x",
    "refund-orders&option=MUG, note, x",
    "refund-units&option=MUG, note, x"
  })
  void noStepOfAMixedOrdersRefundNamesAProvider(String action, String field, String value)
      throws Exception {
    Order order = orders.find(mixedOrder()).orElseThrow();
    String address = action.replace("ORDER", "" + order.id()).replace("MUG", "" + mug);
    String name = field.replace("ITEM", "" + order.items().get(0).id());

    List<String> pages = new ArrayList<>(List.of(shop.page("act?do=" + address)));
    for (int step = 0; step < 2 && payments.pendingRefunds(order.id()).isEmpty(); step++) {
      pages.add(shop.submitForm(pages.get(step), name, value));
    }
    pages.add(shop.orderPage(order.id()));
    pages.add(shop.page(linkOf(shop.orderPage(order.id()), "Mark as refunded")));
    pages.add(shop.page(linkOf(shop.orderPage(order.id()), "Settle as store credit")));

    assertNoProviderIn(pages);
  }

  @Test
  void failedTransferIsNoLongerShownAsRefunded() {
    OrderId id = cancelled("manual-7");
    payments.record(id, PaymentEvent.refunded("manual-7", "out-1", Money.of(500))).orElseThrow();
    payments
        .record(id, PaymentEvent.refundFailed("manual-7", "out-1", Money.of(500)))
        .orElseThrow();

    assertThat(textOf(shop.orderPage(id)))
        .contains("|Refund pending|")
        .doesNotContain("|Refunded by");
  }

  @Test
  void creditAndPayoutOfTransfersNameNoProvider() throws Exception {
    OrderId credited = shop.payByCard(cart, "manual-7").id();
    orders.asStoreCredit().cancel(credited).orElseThrow();
    UserId bob = shop.customer("Bob", 0);
    OrderId topUp = shop.engine.balances().placeTopUp(bob, Money.of(70), "in").orElseThrow().id();
    shop.engine.users().erase(bob).orElseThrow();
    receive(topUp, "manual-8", 70);

    String credit = shop.page("act?do=refund-store-credit&id=" + credited);
    String payout = shop.page("act?do=pay-out&id=" + bob);
    assertNoProviderIn(
        List.of(
            credit,
            shop.reviewAndSubmit(credit),
            payout,
            shop.submitForm(payout, "amount", "71"),
            shop.submitForm(payout, "amount", "70"),
            shop.orderPage(topUp),
            shop.page(linkOf(shop.orderPage(topUp), "Mark as refunded")),
            shop.page("repayments")));
    assertThat(textOf(shop.page(""))).contains("|Refunds to transfer|2|");
  }

  @Test
  void refundFromABankStatementNamesNoProvider() throws Exception {
    OrderId id = cancelled("manual-7");
    payments.record(id, PaymentEvent.refunded("manual-7", "out-1", Money.of(500))).orElseThrow();

    assertThat(textOf(shop.orderPage(id)))
        .contains("|Refunded by transfer|-500|Paid less refunds|0|");
    assertNoProviderIn(List.of(shop.orderPage(id), shop.page("payments.csv")));
  }

  private static void assertNoProviderIn(List<String> pages) {
    assertThat(pages)
        .allSatisfy(page -> assertThat(textOf(page)).doesNotContainPattern(PROVIDER_WORDS));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 48})
  void refundToTransferIsCountedAndRaisesNoAlarm(int hours) throws Exception {
    cancelled("manual-7");
    runCardProvider();
    shop.advanceTime(Duration.ofHours(hours));
    runCardProvider();
    shop.deliverEvents(Delivery.to(event -> {}));

    assertThat(textOf(shop.page("")))
        .contains("|Refunds to transfer|1|", "|Stuck refunds|0|", " warnings.");
    assertThat(shop.text("repayments?stuck=true")).contains("None.");
    assertThat(shop.text("repayments")).contains("Settle as store credit");
  }

  @Test
  void exportHasEachRefundToTransferAndNoFormula() throws Exception {
    OrderId mixed = orders.cancel(mixedOrder()).orElseThrow().id();
    OrderId hostile = shop.payByCard(cart.externalId("=1+1"), "manual-8;@SUM(A1)").id();
    orders.refundGoodwill(hostile, Money.of(70)).orElseThrow();

    String file = shop.page(linkOf(shop.page("repayments"), "Export refunds to transfer"));

    assertThat(file.lines().skip(1))
        .containsExactly(
            "%s,,%s,\"2026-03-01 21:00:00\",\"Cancellation\",\"manual-7\",300"
                .formatted(mixed, ada),
            "%s,\"'=1+1\",%s,\"2026-03-01 21:00:00\",\"Refund\",\"manual-8;'@SUM(A1)\",70"
                .formatted(hostile, ada));
  }
}

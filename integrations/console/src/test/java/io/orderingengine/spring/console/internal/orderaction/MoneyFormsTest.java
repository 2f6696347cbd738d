package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.form;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRefusedException;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.page.EntityType;
import io.orderingengine.spring.console.internal.text.MoneyFormat;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.Currency;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a form moves only the money that it has shown. Amounts are in dollars. */
final class MoneyFormsTest {
  private final InMemoryStore store = InMemoryStore.create();
  private ConsoleFixture console =
      new ConsoleFixture(
          store,
          new MoneyFormat(Currency.getInstance("USD")),
          UnaryOperator.identity(),
          new ActionRules(Money.of(1), null, Set.of(), List.of()));
  private final OrderingEngine engine = console.engine;
  private final UserId ada = console.customer("Ada", 0);
  private final Checkout cart = Checkout.by(ada).item(console.mug(62_500), 2);

  private String open(String action, Order order) throws Exception {
    return console.page("act?do=" + action + "&id=" + order.id());
  }

  private int script(String... fields) throws Exception {
    var request = post("/ordering-engine/act");
    for (int i = 0; i < fields.length; i += 2) {
      request.param(fields[i], fields[i + 1]);
    }
    return console.send(request).getStatus();
  }

  private long balance() {
    return engine.balances().find(ada).orElseThrow().amount().amount();
  }

  @ParameterizedTest
  @CsvSource({"original, amount, 500", "credit, refundTo, original", "original, note, later"})
  void editAfterAPreviewNeedsANewReview(String destination, String field, String value)
      throws Exception {
    Order order = console.payByCard(cart, "pi_1");
    String preview =
        console.submitForm(
            open("refund", order), "amount", "5", "refundTo", destination, "preview", "true");

    String again = console.submitForm(preview, "refundTo", destination, field, value);
    assertThat(again).contains("Nothing was changed yet");
    assertThat(console.find(order)).isEqualTo(order);

    console.submitForm(again, "refundTo", "original");
    assertThat(engine.payments().pendingRefunds(order.id()))
        .map(PendingRefund::amount)
        .containsExactly(Money.of(field.equals("amount") ? 50_000 : 500));
  }

  @Test
  void restockingThatIsEditedAfterAPreviewNeedsANewReview() throws Exception {
    Order order = console.payByCard(cart, "pi_1");
    String units = "unshipped-" + order.items().get(0).id();
    String preview =
        console.submitForm(
            open("refund-items", order), units, "1", "restock", "true", "preview", "true");
    console.submitForm(preview, "restock", "false");
    assertThat(console.find(order)).isEqualTo(order);
  }

  @Test
  void paymentThatIsEditedBackToTheAmountDueNeedsANewReview() throws Exception {
    Order order = engine.orders().place(cart).orElseThrow();
    String review = console.submitForm(open("confirm", order), "bankReference", "b", "amount", "5");
    String again = console.submitForm(review, "amount", "1250");
    assertThat(console.find(order)).isEqualTo(order);
    assertThat(textOf(again)).contains("This records $1,250.00.");
    assertThat(console.submitForm(again)).contains("Recorded a payment of $1,250.00");
  }

  @ParameterizedTest
  @CsvSource({
    "1.000, is ambiguous",
    "5 dollars, not a valid amount",
    "9999, exceeds the refundable"
  })
  void previewOfABadAmountGivesTheReasonAtTheField(String amount, String reason) throws Exception {
    Order order = console.payByCard(cart, "pi_1");
    assertThat(console.submitForm(open("refund", order), "amount", amount, "preview", "true"))
        .containsPattern("<input name=\"amount\"[^>]*aria-invalid[^>]*><span [^>]*>[^<]*" + reason)
        .doesNotContain("Review the details");
  }

  @Test
  void waiverTakesAnAmountRequiresANoteAndIsReported() throws Exception {
    Order order = engine.orders().place(cart).orElseThrow();
    assertThat(console.submitForm(open("waive", order))).contains("Enter a note.");
    assertThat(console.find(order)).isEqualTo(order);

    String page = console.submitForm(open("waive", order), "amount", "20", "note", "bank fee");
    assertThat(textOf(page)).contains("|Waived|-$20.00|", "|Amount due|$1,230.00|", "bank fee");
    assertThat(console.text("reports")).contains("|Waived|$20.00|");
    for (String file : List.of("orders.csv", "reports.csv?first=2026-03-01")) {
      assertThat(console.page(file).lines())
          .satisfiesExactly(
              head -> assertThat(head).contains(",\"Waived\","),
              row ->
                  assertThat(row)
                      .endsWith(
                          file.startsWith("orders")
                              ? ",20.00,,0.00,0.00,0.00,,,,,,,"
                              : ",20.00" + ",0.00".repeat(10)));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "note, cash, 400",
    "bankReference, ' ', 400",
    "bankReference, bank, 303",
    "key, k, 303",
    "seen, , 303"
  })
  void scriptMustIdentifyItsPayment(String field, String value, int status) throws Exception {
    Order order = engine.orders().place(cart).orElseThrow();
    String sent = field.equals("seen") ? "" + order.version() : value;
    String[] request = {"do", "confirm", "id", "" + order.id(), "amount", "1250", field, sent};

    assertThat(script(request)).isEqualTo(status);
    console = ConsoleFixture.inDollars(store);
    script(request);

    assertThat(engine.payments().history(order.id())).hasSize(status == 400 ? 0 : 1);
  }

  @Test
  void scriptWaivesEverythingWithoutANote() throws Exception {
    Order order = engine.orders().place(cart).orElseThrow();
    assertThat(script("do", "waive", "id", "" + order.id(), "seen", "" + order.version()))
        .isEqualTo(303);
    assertThat(console.find(order).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void hiddenActionIsRefused() throws Exception {
    console =
        ConsoleFixture.withRules(
            store, new ActionRules(Money.ZERO, null, Set.of("waive"), List.of()));
    Order order = engine.orders().place(cart).orElseThrow();

    assertThat(script("do", "waive", "id", "" + order.id())).isEqualTo(400);
    assertThat(console.find(order)).isEqualTo(order);
  }

  @Test
  void limitCoversAllWaiversOfAnOrder() throws Exception {
    console =
        ConsoleFixture.withRules(
            store, new ActionRules(Money.ZERO, Money.of(500), Set.of(), List.of()));
    Order order = engine.orders().place(cart).orElseThrow();
    engine.orders().acceptUnpaid(order.id()).orElseThrow();
    var first = form(open("waive", order), "amount", "300", "note", "first");
    assertThat(console.send(first).getStatus()).isEqualTo(303);

    assertThat(console.submitForm(open("waive", order), "amount", "201", "note", "second"))
        .contains("At most 500 of one order may be waived; 300 is already waived.");
    assertThat(script("do", "waive", "id", "" + order.id())).isEqualTo(400);
    assertThat(script("do", "refund", "id", "" + order.id(), "amount", "201")).isEqualTo(400);
    console.submitForm(open("waive", order), "amount", "200", "note", "second");
    assertThat(engine.orders().account(order.id()).orElseThrow().waived()).isEqualTo(Money.of(500));
  }

  @Test
  void historyOfTheBalanceSaysThatAnOperatorGaveTheCredit() throws Exception {
    console = ConsoleFixture.withCreditLimit(store, 20_000);
    console.user = "olga";
    console.role = "OPERATOR";
    engine.balances().withReason("gift card").topUp(ada, Money.of(7)).orElseThrow();
    assertThat(
            console.performAction("act?do=add-credit&id=" + ada, "amount", "200", "note", "late"))
        .contains("|Credit given by operator olga|200|207|late|", "|Top-up|7|7|gift card|");
  }

  @Test
  void storeCreditIsOneEntryThatNamesTheBalance() throws Exception {
    Order order = console.payByCard(cart, "pi_1");
    String units = "unshipped-" + order.items().get(0).id();
    String review =
        console.submitForm(open("refund-items", order), units, "1", "refundTo", "credit");
    String page = textOf(console.submitForm(review, "refundTo", "credit"));

    assertThat(page).contains("Refunded $625.00 to the customer's balance.");
    assertThat(page.substring(page.indexOf("|History|")))
        .containsOnlyOnce("$625.00")
        .contains("$625.00 went to the balance as store credit.")
        .doesNotContain("provider");
  }

  @Test
  void customersPageShowsDebtsAndCollectsThem() throws Exception {
    Order cancelled = console.payByCard(cart, "pi_1");
    engine.orders().asStoreCredit().cancel(cancelled.id()).orElseThrow();
    var chargeback = PaymentEvent.reversed("pi_1", "dp", Money.of(10_000));
    engine.payments().record(cancelled.id(), chargeback).orElseThrow();
    Order invoice = engine.orders().place(cart).orElseThrow();
    engine.orders().acceptUnpaid(invoice.id()).orElseThrow();
    for (int abandoned = 0; abandoned < 9; abandoned++) {
      engine.orders().place(cart).orElseThrow();
    }
    String address = EntityType.CUSTOMER.url(ada.value());
    assertThat(console.text(address))
        .containsPattern(
            "Amounts due\\|[^$]*\\$1,250.00\\|Collect from balance\\|[^$]*\\$100.00\\|Collect from balance\\|Orders\\|");

    String collect =
        console.page(linkOf(console.orderPage(cancelled.id()), "Collect from balance"));
    assertThat(console.submitForm(collect)).contains("$100.00 was taken from the balance.");
    assertThat(ConsoleFixture.inDollars(store).submitForm(collect)).contains("only the first time");
    console.performAction(linkOf(console.page(address), "Collect from balance"));
    assertThat(balance()).isZero();
    assertThat(console.find(invoice).toPay()).isEqualTo(Money.of(10_000));
  }

  @Test
  void erasedCustomerIsOfferedNoCredit() throws Exception {
    console = ConsoleFixture.withCreditLimit(store, 1);
    Order order = console.payByCard(cart, "pi_1");
    engine.orders().ship(order.id()).orElseThrow();
    String earlier = open("refund", order);
    engine.users().erase(ada).orElseThrow();

    for (String action : List.of("refund", "refund-items")) {
      assertThat(open(action, order)).contains("<form").doesNotContain("refundTo");
    }
    assertThat(console.page(EntityType.CUSTOMER.url(ada.value()))).doesNotContain("Add credit");
    assertThat(console.submitForm(earlier, "amount", "5", "refundTo", "credit"))
        .contains("was erased");
    assertThat(balance()).isZero();
  }

  @Test
  void balanceOfAnErasedCustomerIsOpenWorkUntilItIsPaidOut() throws Exception {
    String form = "act?do=pay-out&id=" + ada;
    Order topUp = engine.balances().placeTopUp(ada, Money.of(2_000), "in").orElseThrow();
    engine.users().erase(ada).orElseThrow();
    assertThat(console.page("")).doesNotContain("stranded-balances");
    engine.payments().record(topUp.id(), PaymentEvent.received("pi", topUp.toPay())).orElseThrow();
    engine.balances().topUp(ada, Money.of(300)).orElseThrow();

    assertThat(console.page("")).contains("stranded-balances");
    assertThat(console.page("stranded-balances")).contains("$23.00", "do=pay-out");
    assertThat(console.page(EntityType.CUSTOMER.url(ada.value()))).contains("do=pay-out");
    assertThat(console.submitForm(console.page(form), "amount", "23")).contains("At most $20.00");

    console.submitForm(console.page(form), "amount", "20");
    console.submitForm(console.page(form), "amount", "3", "refundTo", "manual");
    assertThat(engine.payments().pendingRefunds(topUp.id()))
        .map(PendingRefund::amount)
        .containsExactly(Money.of(2_000));
    assertThat(balance()).isZero();
    assertThat(console.page("")).doesNotContain("stranded-balances");
  }

  @Test
  void balanceOfACurrentCustomerCannotBePaidOut() throws Exception {
    engine.balances().topUp(ada, Money.of(300)).orElseThrow();

    assertThat(script("do", "pay-out", "id", "" + ada, "amount", "3", "refundTo", "manual"))
        .isGreaterThanOrEqualTo(400);
    assertThat(balance()).isEqualTo(300);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void failedRefundIsSettledAsCredit(boolean isOutcomeKnown) throws Exception {
    Order order = console.payByCard(cart, "pi_1");
    engine.orders().cancel(order.id()).orElseThrow();
    RefundHandler closedCard =
        request -> {
          throw isOutcomeKnown ? new RefundRefusedException("closed") : new IllegalStateException();
        };
    MaintenanceSettings.of(engine.maintenance()).refundHandler(closedCard);
    for (int i = 0; i < 2; i++) {
      var unused = engine.maintenance().runOnce();
      console.advanceTime(Duration.ofHours(1));
    }
    String settle = console.page(linkOf(console.page("repayments"), "Settle as store credit"));
    if (!isOutcomeKnown) {
      String page = console.submitForm(console.page(linkOf(settle, "Confirm that nothing")));
      settle = console.page(linkOf(page, "Settle as store credit"));
    }
    assertThat(textOf(console.submitForm(settle)))
        .contains("|Refunded as store credit|-$1,250.00|", "The pending refund of $1,250.00 went");
    assertThat(balance()).isEqualTo(125_000);
  }
}

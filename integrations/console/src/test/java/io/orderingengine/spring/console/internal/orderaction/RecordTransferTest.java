package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.Payments;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.value.Money;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.util.UriUtils;

/** Tests how a clerk records a bank transfer, moves it to another order, and finds it again. */
final class RecordTransferTest {
  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Payments payments = shop.engine.payments();
  private final Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(shop.mug(11_90), 1);
  private final Order first = place(cart);
  private final Order second = place(cart);

  private Order place(Checkout items) {
    return shop.engine.orders().place(items).orElseThrow();
  }

  private String form(Order order) {
    return shop.page("act?do=confirm&id=" + order.id());
  }

  /** Submits the form, and confirms its review if there is one. */
  private String record(Order order, String reference, String amount) throws Exception {
    String page = shop.submitForm(form(order), "bankReference", reference, "amount", amount);
    return page.contains("Review the details") ? shop.submitForm(page) : page;
  }

  private void correct(Order order, String paymentId, long total) {
    payments.correctPayment(order.id(), paymentId, Money.of(total)).orElseThrow();
  }

  private String search(String text) {
    return textOf(shop.page("find?q=" + UriUtils.encode(text, StandardCharsets.UTF_8)));
  }

  private static String heading(Order order) {
    return "|Order " + order.id() + "|";
  }

  @Test
  void formAsksOnlyForTheBanksTransactionId() {
    assertThat(form(first))
        .contains("Bank’s transaction ID", "name and message in the note")
        .doesNotContain("name=\"reference\"");
  }

  @Test
  void providersIdIsRefusedInsteadOfBecomingCash() throws Exception {
    String fields = "do=confirm&id=%s&key=k&amount=11.90&reference=pi_1".formatted(first.id());

    var response = shop.send(post("/ordering-engine/act?" + fields));

    assertThat(response.getStatus()).isEqualTo(400);
    assertThat(response.getContentAsString()).contains("only transfers and cash");
    assertThat(shop.find(first)).isEqualTo(first);
  }

  @Test
  void formListsWhatIsLeftOfEachTransfer() throws Exception {
    record(first, "A", "7");
    record(first, "B", "3");
    correct(first, "manual-A", 0);
    correct(first, "manual-B", 2_00);

    assertThat(textOf(form(first)))
        .containsOnlyOnce("already has a payment")
        .contains("already has a payment of $2.00: B");
  }

  @Test
  void rightAmountPaysTheOrderAfterACorrectionToZero() throws Exception {
    record(first, "A", "7");
    correct(first, "manual-A", 0);

    assertThat(record(first, "A", "11.90")).contains("Recorded a payment of $11.90");
    assertThat(shop.find(first).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(record(first, "A", "11.90")).contains("$11.90 is already recorded");
    assertThat(record(first, "A", "7")).contains("and then corrected");
    assertThat(payments.pendingRefunds(first.id())).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"4.90", "11.90"})
  void anotherAmountUnderTheSameIdIsRejected(String amount) throws Exception {
    record(first, "A", "7");

    assertThat(textOf(record(first, "A", amount)))
        .contains("Nothing was changed", "already recorded with $7.00", "its own transaction ID");
    assertThat(shop.find(first).toPay()).isEqualTo(Money.of(4_90));
  }

  @Test
  void slipInACorrectionIsRepairedAsTheRejectionSays() throws Exception {
    record(first, "A", "119");
    correct(first, "manual-A", 1_19);

    String rejected = record(first, "A", "11.90");
    assertThat(textOf(rejected))
        .contains("Nothing was changed", "already recorded with $1.19", "correct it to 0");
    shop.reviewAndSubmit(
        shop.page(linkOf(rejected, "Correct payment")), "total", "0", "note", "slip");
    record(first, "A", "11.90");

    assertThat(shop.find(first).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 1_19})
  void repeatOfACorrectedTransferSaysHowToUndoTheCorrection(long left) throws Exception {
    record(first, "A", "11.90");
    correct(first, "manual-A", left);
    Order corrected = shop.find(first);

    assertThat(textOf(record(first, "A", "11.90")))
        .contains("Nothing was changed", "and then corrected", "leave the field empty");
    assertThat(shop.find(first)).isEqualTo(corrected);
    shop.submitForm(form(first));
    assertThat(shop.find(first).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void transferMovesOnceAndTheFirstOrderNamesItsHolder() throws Exception {
    record(first, "A", "11.90");
    correct(first, "manual-A", 0);

    String review = shop.review(form(second), "bankReference", "A");
    shop.submitForm(review);

    assertThat(textOf(review)).contains("was recorded on order " + first.id());
    for (Order other : List.of(first, place(cart))) {
      assertThat(textOf(record(other, "A", "11.90")))
          .contains("Nothing was changed", heading(second), "Correct payment on that order");
      assertThat(shop.find(other).toPay()).isEqualTo(Money.of(11_90));
    }
  }

  @Test
  void hiddenCorrectionIsNotAdvised() throws Exception {
    record(first, "A", "7");
    ConsoleFixture limited =
        ConsoleFixture.withRules(
            store, new ActionRules(Money.ZERO, null, Set.of("correct-payment"), List.of()));

    for (Order order : List.of(first, second)) {
      assertThat(limited.performAction("act?do=confirm&id=" + order.id(), "bankReference", "A"))
          .contains("Nothing was changed", "leave the field empty")
          .doesNotContain("Correct payment");
    }
  }

  @Test
  void idOfAnotherKindOfPaymentIsRefusedWithAWayOut() throws Exception {
    Order paid = shop.payByCard(cart, "SEPA-7");

    assertThat(textOf(record(first, "SEPA-7", "11.90")))
        .contains(
            "Nothing was changed",
            "Order " + paid.id() + " already has a payment “SEPA-7”",
            "leave the field empty");
    assertThat(shop.find(first)).isEqualTo(first);
  }

  @ParameterizedTest
  @ValueSource(ints = {241, 255, 256})
  void overlongIdIsRefusedAndFindsNothing(int length) throws Exception {
    String id = "7".repeat(length);

    assertThat(record(first, id, "11.90")).contains("Nothing was changed", "240", "<form");
    assertThat(search(id)).contains("Search for part of the name");
    assertThat(shop.find(first)).isEqualTo(first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"SEPA-7", "manual-SEPA-7", " 2026/03 #17 ", "#17", "000123"})
  void searchFindsTheOrderThatHoldsTheMoney(String typed) throws Exception {
    String id = "manual-" + typed.strip().replace("manual-", "");
    record(first, typed, "11.90");
    assertThat(search(typed)).contains(heading(first));
    correct(first, id, 0);
    assertThat(search(typed)).contains(heading(first));
    record(second, typed, "11.90");

    assertThat(List.of(search(typed), search(id)))
        .allSatisfy(
            page -> assertThat(page).contains(heading(second)).doesNotContain(heading(first)));
  }

  @Test
  void searchShowsEachOrderThatAReferenceCanMean() throws Exception {
    record(first, "pi_1", "11.90");
    Order byCard = shop.payByCard(cart, "pi_1");
    assertThat(search("pi_1")).contains(heading(first), heading(byCard));

    correct(first, "manual-pi_1", 0);
    assertThat(search("pi_1")).contains(heading(byCard)).doesNotContain(heading(first));
  }

  @ParameterizedTest
  @ValueSource(strings = {"SEPA-7", "manual-7"})
  void storedReversalByStaffIsNoChargeback(String paymentId) {
    Order paid = shop.payByCard(cart, paymentId);
    payments
        .record(paid.id(), PaymentEvent.reversed(paymentId, "correction-2", Money.of(11_90)))
        .orElseThrow();

    assertThat(textOf(shop.orderPage(paid.id())))
        .contains(
            "|Payment corrected|-$11.90|",
            "recorded wrongly (" + paymentId.replace("manual-", "") + ")",
            "do not ship until the amount due has arrived")
        .doesNotContain("Chargeback", "charged back", "dispute", "Correct payment");
  }

  @Test
  void correctionOfAShippedOrderIsNamedInTheReport() throws Exception {
    record(first, "A", "11.90");
    shop.engine.orders().ship(first.id()).orElseThrow();
    correct(first, "manual-A", 0);

    assertThat(textOf(shop.page("reports")))
        .contains("|Chargebacks and corrections|$11.90|")
        .doesNotContain("|Chargebacks|");
  }
}

package io.orderingengine.spring.console;

import static io.orderingengine.spring.console.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.springframework.test.web.servlet.request.MockMvcRequestBuilders.post;

import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the correction of a payment that an operator has recorded on the wrong order. */
final class TakeBackPaymentTest {
  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Checkout cart = Checkout.by(shop.customer("Ada", 0)).item(shop.mug(30_00), 1);
  private final Order wrong = shop.engine.orders().place(cart).orElseThrow();
  private final Order right = shop.engine.orders().place(cart).orElseThrow();

  private String record(Order order, String reference, String amount) throws Exception {
    String[] typed = {"reference", reference, "amount", amount};
    String page = shop.submitForm(shop.loadedPage("act?do=confirm&id=" + order.id()), typed);
    return textOf(
        page.contains("banner notice") && page.contains(" effect\"")
            ? shop.submitForm(page, typed)
            : page);
  }

  private String review(String amount) throws Exception {
    String form = shop.loadedPage(linkOf(shop.orderPage(wrong.id()), "Reverse payment"));
    return shop.review(form, "amount", amount, "note", "wrong order");
  }

  @Test
  void wrongOrderStopsAndTheRightOneTakesTheReference() throws Exception {
    record(wrong, "SEPA-7", "30");
    assertThat(record(right, "SEPA-7", "30"))
        .contains("order " + wrong.id(), "choose Reverse payment");
    String closedDay = shop.page("journal.csv?first=2026-03-01&last=2026-03-01");
    shop.engine
        .orders()
        .changeDeadline(right.id(), shop.clock.instant().plus(Duration.ofDays(9)))
        .orElseThrow();
    shop.advanceTime(Duration.ofDays(1));

    String review = review("");
    String done = textOf(shop.submitForm(review));

    assertThat(textOf(review))
        .contains("$30.00 of the payment “SEPA-7”", "amount due will be $30.00", "cannot ship");
    assertThat(done)
        .contains("|Reversed by staff|-$30.00|", "recorded wrongly (SEPA-7)", "wrong order")
        .doesNotContain("Reverse payment", "balance|$0.00");
    assertThat(shop.engine.orders().ship(wrong.id()).isAccepted()).isFalse();
    assertThat(record(wrong, "SEPA-7", "30")).contains("was corrected or reversed on this order");
    shop.engine.orders().cancel(wrong.id()).orElseThrow();
    assertThat(shop.engine.payments().pendingRefunds(wrong.id())).isEmpty();
    record(right, "SEPA-7", "30");
    record(right, "SEPA-7", "30");
    assertThat(shop.find(right).payment().reference()).isEqualTo("SEPA-7/2");
    Order third = shop.engine.orders().place(cart).orElseThrow();
    assertThat(record(third, "SEPA-7", "30")).contains("order " + right.id());
    assertThat(shop.engine.payments().history(third.id())).isEmpty();
    assertThat(shop.engine.payments().history(right.id())).hasSize(1);
    assertThat(shop.page("journal.csv?first=2026-03-01&last=2026-03-01")).isEqualTo(closedDay);
    assertThat(shop.engine.audit().drifts()).isEmpty();
  }

  @Test
  void mistypedAmountLosesItsPendingRefundAndTheOrderStaysPaid() throws Exception {
    record(wrong, "SEPA-7", "300");
    assertThat(shop.engine.payments().pendingRefunds(wrong.id())).hasSize(1);

    shop.submitForm(review("200"));
    shop.submitForm(review("70"));

    assertThat(shop.engine.payments().pendingRefunds(wrong.id())).isEmpty();
    assertThat(shop.find(wrong).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(
            shop.performAction(
                "act?do=take-back-payment&id=" + wrong.id(), "amount", "30.01", "note", "x"))
        .contains("At most $30.00");
  }

  @Test
  void doubleClickAndSecondOperatorTakeBackOnce() throws Exception {
    record(wrong, "SEPA-7", "30");
    String first = review("10");
    String second = review("5");
    ConsoleFixture other = ConsoleFixture.inDollars(store);

    assertThat(shop.submitForm(first)).contains("$10.00 was reversed.");
    assertThat(other.submitForm(first))
        .contains("$10.00 was reversed.", Message.APPLIED_ONCE.in(Locale.ENGLISH));
    assertThat(other.send(ConsoleFixture.form(second)).getStatus()).isEqualTo(409);
    assertThat(shop.find(wrong).toPay()).isEqualTo(Money.of(10_00));
  }

  @Test
  void noteIsRequired() throws Exception {
    record(wrong, "SEPA-7", "30");

    shop.performAction("act?do=take-back-payment&id=" + wrong.id());

    assertThat(shop.find(wrong).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void providersOwnPaymentsAreNeitherOfferedNorAccepted() throws Exception {
    Order byWebhook = shop.payByCard(cart, "tr_1");
    record(wrong, "pi_typed", "10");
    record(wrong, "ch_typed", "10");
    record(wrong, "cs_typed", "10");
    shop.engine.payments().open(right.id(), "tr_2").orElseThrow();
    record(right, "tr_2", "30");

    for (Order order : Stream.of(byWebhook, wrong, right).map(shop::find).toList()) {
      assertThat(shop.orderPage(order.id())).doesNotContain("take-back-payment");
      String fields =
          "do=take-back-payment&note=x&id=%s&seen=%s&payment=%s"
              .formatted(order.id(), order.version(), order.payment().reference());
      String page = shop.send(post("/ordering-engine/act?" + fields)).getContentAsString();
      if (page.contains(" effect\"")) {
        shop.submitForm(page);
      }
      assertThat(shop.find(order)).isEqualTo(order);
    }
  }

  @Test
  void reviewDoesNotPromiseToRaiseAPaymentThatWasTakenBack() throws Exception {
    record(wrong, "SEPA-7", "3");
    shop.submitForm(review(""));
    String form = shop.loadedPage("act?do=confirm&id=" + wrong.id());

    assertThat(textOf(shop.submitForm(form, "reference", "SEPA-7", "amount", "30")))
        .contains("was corrected or reversed on this order");
  }

  @Test
  void manualPaymentCanBeReversedAlthoughOnlyItsCorrectionIsOffered() throws Exception {
    record(wrong, "manual-7", "30");
    assertThat(shop.orderPage(wrong.id())).doesNotContain("take-back-payment");

    shop.reviewAndSubmit(shop.loadedPage("act?do=take-back-payment&id=" + wrong.id()), "note", "x");

    assertThat(shop.find(wrong).state()).isEqualTo(OrderState.PAYMENT_REVERSED);
  }
}

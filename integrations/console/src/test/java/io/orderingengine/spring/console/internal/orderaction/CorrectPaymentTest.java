package io.orderingengine.spring.console.internal.orderaction;

import static io.orderingengine.spring.console.fixture.ConsoleFixture.linkOf;
import static io.orderingengine.spring.console.fixture.ConsoleFixture.textOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.event.EventType;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.Orders;
import io.orderingengine.order.TaxRates;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.spring.console.fixture.ExportedTable;
import io.orderingengine.spring.console.internal.page.ActionRules;
import io.orderingengine.spring.console.internal.text.Message;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the path of a bank transfer: recording it, correcting it and refunding it. */
final class CorrectPaymentTest {
  private final InMemoryStore store = InMemoryStore.create();
  private final ConsoleFixture shop = ConsoleFixture.inDollars(store);
  private final Orders orders = shop.engine.orders();
  private final Checkout cart =
      Checkout.by(shop.customer("Ada", 0))
          .item(shop.mug(28_00), 1)
          .tax(TaxRates.percentIncluded(12))
          .payWithin(Duration.ofDays(7));
  private final Order wrong = orders.place(cart).orElseThrow();

  private void receive(String paymentId, long amount) {
    shop.engine
        .payments()
        .record(wrong.id(), PaymentEvent.received(paymentId, Money.of(amount)))
        .orElseThrow();
  }

  private String record(Order order, String... typed) throws Exception {
    String page = shop.submitForm(shop.page("act?do=confirm&id=" + order.id()), typed);
    return textOf(
        page.contains("banner notice") && page.contains(" effect\"")
            ? shop.submitForm(page, typed)
            : page);
  }

  private String review(String total) throws Exception {
    String form = shop.page(linkOf(shop.orderPage(wrong.id()), "Correct payment"));
    return shop.review(form, "total", total, "note", "mistyped");
  }

  private String correct(String total) throws Exception {
    return textOf(shop.submitForm(review(total)));
  }

  private Stream<String> invoiceTaxes() throws Exception {
    return ExportedTable.of(shop, "invoices.csv").lines().stream()
        .skip(1)
        .map(row -> String.join(" ", row.get(0), row.get(3), row.get(6)));
  }

  @Test
  void realPaymentOfTheWrongOrderIsAnnouncedAgain() throws Exception {
    receive("manual-7", 28_00);

    String review = review("0");
    String done = textOf(shop.submitForm(review));
    receive("manual-8", 28_00);

    assertThat(textOf(review))
        .contains(
            "from $28.00 to $0.00", "await payment again, with $28.00 due", "New payment deadline");
    assertThat(done)
        .contains("corrected to $0.00", "|Payment corrected|-$28.00|", "unpaid again", "mistyped")
        .doesNotContain("Correct payment", "Charge");
    assertThat(store.queries().chunk(Table.EVENTS, 0, 99))
        .map(EventRow::type)
        .containsSubsequence(EventType.ORDER_PAID, EventType.ORDER_REOPENED, EventType.ORDER_PAID);
  }

  @Test
  void wrongOrderExpiresIfItIsNeverPaid() throws Exception {
    receive("manual-7", 28_00);
    correct("0");

    shop.advanceTime(Duration.ofDays(8));
    shop.engine.maintenance().runOnce().orElseThrow();

    assertThat(shop.find(wrong).state()).isEqualTo(OrderState.EXPIRED);
  }

  @Test
  void cashOnDeliveryCanShipAndComeBack() throws Exception {
    orders.acceptUnpaid(wrong.id()).orElseThrow();
    receive("manual-7", 28_00);

    String review = review("0");
    shop.submitForm(review);

    assertThat(orders.ship(wrong.id()).orElseThrow().state()).isEqualTo(OrderState.SHIPPED_UNPAID);
    assertThat(orders.returnUnpaid(wrong.id()).orElseThrow().state())
        .isEqualTo(OrderState.CANCELLED);
    assertThat(textOf(review)).contains("unpaid invoice again, with $28.00 due");
  }

  @Test
  void mistypedAmountIsLoweredInStepsAndIsNoChargeback() throws Exception {
    receive("manual-7", 2800_00);

    correct("280");
    String done = correct("28");

    assertThat(done).doesNotContain("Charge", "dispute", "Taken back", "Refund pending");
    assertThat(done).contains("|Payment corrected|-$2,772.00|");
    assertThat(shop.engine.payments().pendingRefunds(wrong.id())).isEmpty();
    assertThat(shop.find(wrong).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(ExportedTable.of(shop, "orders.csv").column("Chargebacks and corrections"))
        .containsExactly("0.00");
    assertThat(shop.page("journal.csv")).contains("Payment corrected").doesNotContain("Chargeback");
    assertThat(shop.page("payments.csv")).doesNotContain("Charge");
  }

  @Test
  void invoiceIsReversedOnTheDayOfTheCorrectionWithItsEarlierCreditNote() throws Exception {
    orders.waive(wrong.id(), Money.of(5_60), "goodwill").orElseThrow();
    receive("manual-7", 22_40);
    List<String> closed = invoiceTaxes().toList();
    shop.advanceTime(Duration.ofDays(2));

    correct("0");
    shop.advanceTime(Duration.ofDays(1));
    receive("manual-8", 22_40);

    assertThat(closed).containsExactly("2026-03-01 Invoice 3.00", "2026-03-01 Credit note -0.60");
    assertThat(invoiceTaxes())
        .containsExactly(
            closed.get(0),
            closed.get(1),
            "2026-03-03 Cancellation -2.40",
            "2026-03-04 Invoice 3.00",
            "2026-03-04 Credit note -0.60");
  }

  @Test
  void invoiceThatHasShippedKeepsItsDate() throws Exception {
    orders.acceptUnpaid(wrong.id()).orElseThrow();
    receive("manual-7", 28_00);
    shop.advanceTime(Duration.ofDays(1));
    orders.ship(wrong.id()).orElseThrow();
    shop.advanceTime(Duration.ofDays(1));

    correct("0");

    assertThat(invoiceTaxes()).containsExactly("2026-03-01 Invoice 3.00");
  }

  @Test
  void reviewSaysThatAShippedOrderCannotBeUnpaidAgain() throws Exception {
    receive("manual-7", 28_00);
    orders.ship(wrong.id()).orElseThrow();

    assertThat(textOf(review("8"))).contains("cannot be unpaid again", "It will owe $20.00");
  }

  @Test
  void doubleClickAndSecondOperatorCorrectOnce() throws Exception {
    receive("manual-7", 28_00);
    String first = review("10");
    String second = review("5");
    ConsoleFixture other = ConsoleFixture.inDollars(store);

    shop.submitForm(first);

    assertThat(other.submitForm(first)).contains(Message.APPLIED_ONCE.in(Locale.ENGLISH));
    assertThat(other.send(ConsoleFixture.form(second)).getStatus()).isEqualTo(409);
    assertThat(shop.find(wrong).toPay()).isEqualTo(Money.of(18_00));
  }

  @ParameterizedTest
  @CsvSource({"28, x", "29, x", "'', x", "-1, x", "0, ''"})
  void formNeedsALowerTotalAndANote(String total, String note) throws Exception {
    receive("manual-7", 28_00);
    Order paid = shop.find(wrong);
    String[] typed = {"total", total, "note", note};

    shop.submitForm(
        shop.submitForm(shop.page("act?do=correct-payment&id=" + wrong.id()), typed), typed);

    assertThat(shop.find(wrong)).isEqualTo(paid);
  }

  @Test
  void banksReferenceMovesToTheRightOrder() throws Exception {
    Order right = orders.place(cart).orElseThrow();
    record(wrong, "bankReference", "SEPA-7", "amount", "28");

    assertThat(record(right, "bankReference", "SEPA-7", "amount", "28"))
        .contains("choose Correct payment on that order");
    correct("0");
    record(right, "bankReference", "SEPA-7", "amount", "28");

    assertThat(shop.find(right).payment().reference()).isEqualTo("manual-SEPA-7/2");
    assertThat(shop.find(wrong).state()).isEqualTo(OrderState.AWAITING_PAYMENT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"confirm", "correct-payment"})
  void correctionIsHiddenByItselfOrWithTheActionThatItUndoes(String hidden) throws Exception {
    receive("manual-7", 28_00);
    Order paid = shop.find(wrong);
    ConsoleFixture limited =
        ConsoleFixture.withRules(
            store, new ActionRules(Money.ZERO, null, Set.of(hidden), List.of()));
    String review = review("0");

    assertThat(shop.orderPage(wrong.id())).contains("do=correct-payment");
    assertThat(limited.orderPage(wrong.id())).doesNotContain("correct-payment");
    assertThat(limited.send(ConsoleFixture.form(review, "total", "0")).getStatus()).isEqualTo(400);
    assertThat(shop.find(wrong)).isEqualTo(paid);
  }

  @Test
  void overviewCountsTheOrdersThatAwaitPayment() throws Exception {
    orders.place(cart).orElseThrow();
    shop.payByCard(cart, "pi_1");

    assertThat(textOf(shop.page(""))).contains("|Awaiting payment|2|");
  }

  @Test
  void refundOfATransferIsOrdinaryWork() throws Exception {
    receive("manual-7", 28_00);
    orders.refundGoodwill(wrong.id(), Money.of(19_80)).orElseThrow();
    var unused =
        shop.sendRefunds(
            request -> {
              throw new UnknownPaymentException(request.paymentId());
            });

    assertThat(textOf(shop.page("")))
        .contains("|Refunds to transfer|1|", "|Stuck refunds|0|")
        .doesNotContain("does not know");
    for (String page : List.of(shop.orderPage(wrong.id()), shop.page("repayments"))) {
      assertThat(textOf(page))
          .contains("Transfer $19.80 to the customer")
          .doesNotContain("does not know", "dashboard");
    }
    shop.performAction(linkOf(shop.orderPage(wrong.id()), "Mark as refunded"));
    assertThat(shop.engine.payments().pendingRefunds(wrong.id())).isEmpty();
  }
}

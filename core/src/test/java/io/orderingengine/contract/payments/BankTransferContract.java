package io.orderingengine.contract.payments;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.Payments;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.Transfer;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how transfers are recorded, found, moved and sent back, on orders of 1,000. */
@Tag("storage")
abstract class BankTransferContract extends AbstractLedgerContract {
  private static final String REFERENCE = "SEPA-7";
  private static final String FIRST = "manual-SEPA-7";
  private static final String SECOND = "manual-SEPA-7/2";

  private static Outcome<Order> transfer(OrderingEngine on, OrderId id, long amount) {
    return on.payments().recordTransfer(id, REFERENCE, Money.of(amount));
  }

  private Order transfer(OrderId id, long amount) {
    Outcome<Order> outcome = transfer(engine, id, amount);
    assertThat(outcome.wasReplayed()).isFalse();
    return outcome.orElseThrow();
  }

  private void assertRepeats(OrderId id, long amount) {
    List<?> before = rows();
    assertThat(transfer(engine, id, amount).wasReplayed()).isTrue();
    assertThat(rows()).isEqualTo(before);
  }

  private void assertConflict(String paymentId, long amount, long current) {
    var event = PaymentEvent.received(paymentId, Money.of(amount));
    assertRejected(
        () -> transfer(engine, order, amount),
        new ConflictingPaymentEvent(event, Money.of(current)));
  }

  private void correct(long total) {
    Transfer wrong = engine.payments().findTransfer(REFERENCE).orElseThrow();
    engine
        .payments()
        .correctPayment(wrong.orderId(), wrong.paymentId(), Money.of(total))
        .orElseThrow();
  }

  private static Transfer stored(OrderId id, String paymentId, long recorded, long amount) {
    return new Transfer(id, paymentId, Money.of(recorded), Money.of(amount));
  }

  @Test
  void transferPaysOnceAndIsFoundByItsReferenceOrItsId() {
    received("c", 100);
    assertThat(transfer(order, 900).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertRepeats(order, 900);
    reopen();

    Transfer expected = stored(order, FIRST, 900, 900);
    assertThat(engine.payments().transfers(order)).containsExactly(expected);
    assertThat(engine.payments().findTransfer(REFERENCE)).contains(expected);
    assertThat(engine.payments().findTransfer(FIRST)).contains(expected);
    assertThat(List.of("c", "SEPA7", "SEPA-", "x".repeat(255), "\0"))
        .allMatch(other -> engine.payments().findTransfer(other).isEmpty());
  }

  @Test
  void transfersAreListedOldestFirstWhicheverProcessHasRecordedThem() {
    try (OrderingEngine other = engine(fixture.open(), clock)) {
      transfer(order, 100);
      clock.advance(Duration.ofMinutes(1));
      other.payments().recordTransfer(order, "SEPA-9", Money.of(200)).orElseThrow();
      clock.advance(Duration.ofMinutes(1));
      engine.payments().recordTransfer(order, "SEPA-8", Money.of(300)).orElseThrow();
    }

    assertThat(engine.payments().transfers(order))
        .extracting(Transfer::paymentId)
        .containsExactly(FIRST, "manual-SEPA-9", "manual-SEPA-8");
  }

  @Test
  void secondInstalmentNeedsItsOwnReference() {
    transfer(order, 400);

    assertConflict(FIRST, 600, 400);
    assertConflict(FIRST, 300, 400);
    assertThat(
            engine.payments().recordTransfer(order, "SEPA-8", Money.of(600)).orElseThrow().toPay())
        .isEqualTo(Money.ZERO);
  }

  @Test
  void rightAmountPaysAfterACorrectionToZero() {
    transfer(order, 700);
    correct(0);
    assertRepeats(order, 700);

    assertThat(transfer(order, 1_000).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);

    assertRepeats(order, 700);
    assertRepeats(order, 1_000);
    assertConflict(SECOND, 900, 1_000);
    assertThat(engine.payments().transfers(order))
        .containsExactly(stored(order, FIRST, 700, 0), stored(order, SECOND, 1_000, 1_000));
  }

  @Test
  void correctionThatWentTooFarIsMendedAsTheRejectionSays() {
    transfer(order, 10_000);
    correct(100);
    assertRepeats(order, 100);
    assertConflict(FIRST, 1_000, 100);

    correct(0);

    assertThat(transfer(order, 1_000).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(pending()).isEmpty();
  }

  @Test
  void referenceMovesOnlyAfterACorrectionToZero() {
    OrderId second = place(0);
    OrderId third = place(0);
    transfer(order, 1_000);
    correct(1);
    assertRejected(() -> transfer(engine, second, 1_000), new PaymentOfAnotherOrder(FIRST, order));
    correct(0);
    assertThat(engine.payments().findTransfer(REFERENCE)).contains(stored(order, FIRST, 1_000, 0));

    transfer(second, 1_000);
    assertRejected(() -> transfer(engine, third, 1_000), new PaymentOfAnotherOrder(SECOND, second));
    assertRejected(() -> transfer(engine, order, 999), new PaymentOfAnotherOrder(SECOND, second));
    correct(0);
    transfer(third, 1_000);

    List.of(order, second, third).forEach(each -> assertRepeats(each, 1_000));
    assertThat(engine.payments().findTransfer(REFERENCE))
        .contains(stored(third, "manual-SEPA-7/3", 1_000, 1_000));
  }

  @Test
  void onlyOneOfTwoOrdersGetsAFreedReference() {
    OrderId winner = place(0);
    OrderId loser = place(0);
    transfer(order, 1_000);
    correct(0);

    Outcome<Order> late = transfer(overtakenBy(() -> transfer(winner, 1_000)), loser, 1_000);

    assertThat(late.rejection()).contains(new PaymentOfAnotherOrder(SECOND, winner));
    assertThat(engine.payments().transfers(loser)).isEmpty();
  }

  @Test
  void concurrentDuplicateOfAMovedTransferPaysOnce() {
    OrderId right = place(0);
    transfer(order, 1_000);
    correct(0);

    Outcome<Order> late = transfer(overtakenBy(() -> transfer(right, 1_000)), right, 1_000);

    assertThat(late.wasReplayed()).isTrue();
    assertThat(engine.payments().transfers(right))
        .containsExactly(stored(right, SECOND, 1_000, 1_000));
  }

  @Test
  void dryRunOfAMoveStoresNothing() {
    OrderId right = place(0);
    transfer(order, 1_000);
    correct(0);

    Order paid =
        engine.payments().dryRun().recordTransfer(right, REFERENCE, Money.of(1_000)).orElseThrow();

    assertThat(paid.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.payments().transfers(right)).isEmpty();
  }

  @Test
  void longestReferenceCanMove() {
    String longest = "x".repeat(240);
    engine.payments().recordTransfer(order, longest, Money.of(5)).orElseThrow();
    engine
        .payments()
        .correctPayment(order, Transfer.paymentIdOf(longest), Money.ZERO)
        .orElseThrow();

    engine.payments().recordTransfer(order, longest, Money.of(1_000)).orElseThrow();

    assertThat(engine.payments().findTransfer(longest).map(Transfer::amount))
        .contains(Money.of(1_000));
    assertBadArgument(
        () -> engine.payments().recordTransfer(order, longest + "x", Money.of(5)),
        "reference",
        "240");
    assertBadArgument(() -> transfer(engine, order, 0), "amount", "0");
    assertRejected(
        () -> transfer(engine, OrderId.of(1L << 60), 5), new OrderNotFound(OrderId.of(1L << 60)));
  }

  @Test
  void handlerThatSendsTransfersRefundsThem() {
    transfer(order, 1_200);
    provider.sendsTransfers = true;

    sendRefunds();

    assertThat(provider.refunds()).containsExactly(FIRST + " 200");
    assertThat(pending()).isEmpty();
  }

  @Test
  void transferThatAnEarlierHandlerMayHaveSentNeedsAnOperator() {
    transfer(order, 1_200);
    provider.sendsTransfers = true;
    provider.response = FakeProvider.Response.FAILS;
    sendRefunds();
    provider.sendsTransfers = false;

    sendRefundsFor(Duration.ofMinutes(20));

    PendingRefund stuck = pending().get(0);
    assertThat(provider.requests()).hasSize(1);
    assertThat(stuck.status()).isEqualTo(PendingRefund.Status.NEEDS_OPERATOR);
    assertThat(stuck.awaitsTransfer()).isFalse();
    engine.payments().confirmRefundNotMade(stuck.id()).orElseThrow();
    assertThat(pending()).singleElement().matches(PendingRefund::awaitsTransfer);
  }

  @Test
  void transferThatTheHandlerDoesNotKnowAwaitsTheStaff() {
    transfer(order, 1_200);
    provider.sendsTransfers = true;
    provider.response = FakeProvider.Response.DOES_NOT_KNOW;

    assertThat(TestMaintenance.trySendRefunds(engine, provider).failures()).hasSize(1);

    assertThat(pending()).singleElement().matches(PendingRefund::awaitsTransfer);
  }

  @Test
  void referenceIsOneTransferInAnyCase() {
    OrderId other = place(0);
    Payments payments = engine.payments();
    payments.recordTransfer(order, "Sepa-7", Money.of(1_000)).orElseThrow();
    clock.advance(Duration.ofMinutes(2));
    purgeKeys(Duration.ofMinutes(1));

    assertRejected(
        () -> transfer(engine, other, 1_000), new PaymentOfAnotherOrder("manual-Sepa-7", order));
    assertRepeats(order, 1_000);
    assertThat(payments.findTransfer(" sEPA-7 "))
        .contains(stored(order, "manual-Sepa-7", 1_000, 1_000));
    assertThat(engine.orders().findByPaymentReference(FIRST)).map(Order::id).contains(order);

    payments.correctPayment(order, FIRST, Money.ZERO).orElseThrow();
    transfer(other, 1_000);
    assertThat(payments.findTransfer("sepa-7"))
        .contains(stored(other, "manual-Sepa-7/2", 1_000, 1_000));
  }

  @Test
  void storedIdsThatDifferInCaseStayApart() {
    OrderId other = place(0);
    receive(engine, order, FIRST, 1_000);
    receive(engine, other, "manual-sepa-7", 400);

    assertRepeats(order, 1_000);
    assertThat(engine.payments().recordTransfer(other, "sepa-7", Money.of(400)).wasReplayed())
        .isTrue();
    assertThat(engine.payments().findTransfer("sepa-7"))
        .contains(stored(other, "manual-sepa-7", 400, 400));
  }

  @Test
  void spellingThatOvertakesAnotherKeepsTheReference() {
    OrderId other = place(0);
    try (OrderingEngine late =
        overtakenBy(
            () ->
                engine.payments().recordTransfer(other, "sepa-7", Money.of(1_000)).orElseThrow())) {
      assertThat(transfer(late, order, 1_000).rejection())
          .contains(new PaymentOfAnotherOrder("manual-sepa-7", other));
    }
  }

  @Test
  void statementFindsEveryStoredSpelling() {
    var random = new Random(7);
    List<String> references =
        Stream.generate(
                () ->
                    "Tx"
                        + Long.toString(random.nextLong(1L << 40), 36)
                        + (random.nextBoolean() ? "é😀" : ""))
            .limit(300)
            .toList();
    OrderId other = place(0);
    engine.inBulk(
        references.subList(0, 250),
        (bulk, each) ->
            bulk.recordPayment(order, PaymentEvent.received("manual-" + each, Money.of(1))),
        (each, outcome) -> outcome.orElseThrow());

    List<String> accepted = new ArrayList<>();
    engine.inBulk(
        references,
        (bulk, each) -> bulk.recordTransfer(other, each.toUpperCase(Locale.ROOT), Money.of(1)),
        (each, outcome) -> accepted.addAll(outcome.isAccepted() ? List.of(each) : List.of()));

    assertThat(accepted).isEqualTo(references.subList(250, 300));
  }

  @ParameterizedTest
  @ValueSource(strings = {"NONREF", "Not provided", "n/a", "-", "0000", "manual-NONREF"})
  void banksPlaceholderIsNoReference(String placeholder) {
    assertBadArgument(
        () -> engine.payments().recordTransfer(order, placeholder, Money.of(1)),
        "reference",
        "of its own");
  }
}

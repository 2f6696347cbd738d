package io.orderingengine.contract.payments;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.spi.Row;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests stored events without a type, each of which may be a refund or a chargeback. */
abstract class UntypedEventsContract extends AbstractLedgerContract {
  @BeforeEach
  void pay() {
    received("c", 1_000);
  }

  private Order untyped(PaymentEvent event) {
    return StoredPayments.untypedEvent(engine, store, order, event);
  }

  /** Stores that money has left the shop, although no refund was owed. */
  private void returned(long amount) {
    untyped(PaymentEvent.reversed("c", "dp", Money.of(amount)));
  }

  /** Stores that money has left the shop, and was taken for a refund that the shop had granted. */
  private void returnedAsRefund(long amount) {
    untyped(PaymentEvent.refunded("c", "dp", Money.of(amount)));
  }

  /** Stores that the money has come back to the shop. */
  private void failed(long amount) {
    untyped(PaymentEvent.refundFailed("c", "dp", Money.of(amount)));
  }

  private List<String> events() {
    return engine.payments().history(order).stream()
        .map(RecordedPaymentEvent::event)
        .filter(event -> event.type() != PaymentEvent.Type.RECEIVED)
        .map(event -> event.type() + " " + event.amount())
        .toList();
  }

  @Test
  void chargebackCountsOnceAndMustKeepItsAmount() {
    returned(300);
    PaymentEvent other = PaymentEvent.reversed("c", "dp", Money.of(200));
    assertRejected(
        () -> engine.payments().record(order, other),
        new ConflictingPaymentEvent(other, Money.of(300)));
    reversed("dp", 300);
    assertThat(amountDue()).isEqualTo(300);
    assertThat(events()).containsExactly("REVERSED 300");
  }

  @Test
  void wonDisputeCountsOnce() {
    returned(300);
    failed(300);
    List<Row> before = rows();
    reinstated("dp", 300);
    assertThat(rows()).isEqualTo(before);
    reversed("dp", 300);
    reinstated("dp", 300);
    assertThat(amountDue()).isZero();
    assertThat(events()).containsExactly("REVERSED 300", "REINSTATED 300");
  }

  @Test
  void typedEventCorrectsDisputeThatWasWonOnlyInPart() {
    returned(300);
    failed(300);
    reinstated("dp", 100);
    assertThat(amountDue()).isEqualTo(200);
    assertThat(events()).containsExactlyInAnyOrder("REVERSED 300", "REINSTATED 100");
  }

  @Test
  void partialWinMayArriveBeforeItsChargeback() {
    failed(100);
    reversed("dp", 300);
    assertThat(amountDue()).isEqualTo(200);
    reinstated("dp", 100);
    assertThat(amountDue()).isEqualTo(200);
    assertThat(events()).containsExactlyInAnyOrder("REVERSED 300", "REINSTATED 100");
  }

  @Test
  void chargebackThatWasMistakenForEarlierRefundBecomesDue() {
    refundWithoutAnId(300);
    record(PaymentEvent.refunded("c", "re_1", Money.of(100)));
    returnedAsRefund(200);
    assertThat(amountDue()).isZero();
    reversed("dp", 200);
    assertThat(amountDue()).isEqualTo(200);
  }

  @Test
  void nothingIsDueIfTheAmountTurnsOutToBeARefund() {
    returned(300);
    record(PaymentEvent.refunded("c", "dp", Money.of(300)));
    assertThat(amountDue()).isZero();
  }

  @Test
  void unmatchedAmountIsDueBesideARefundWithoutAnId() {
    refundWithoutAnId(300);
    returned(200);
    assertThat(amountDue()).isEqualTo(200);
  }

  @Test
  void amountThatEndedAPendingRefundIsNotRefundedAgain() {
    refund(300);
    returnedAsRefund(300);
    assertThat(amountDue()).isZero();
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 700");
  }

  @Test
  void remainderStaysDueWhenDisputeIsPartlyWon() {
    refundWithoutAnId(300);
    returned(1_000);
    assertThat(reinstated("dp", 300).toPay()).isEqualTo(Money.of(700));
    assertThat(reinstated("dp", 300).toPay()).isEqualTo(Money.of(700));
    assertThat(reversed("dp", 1_000).state()).isEqualTo(OrderState.PAYMENT_REVERSED);
  }

  @Test
  void laterRefundTakesTheMatchThatAChargebackGivesUp() {
    refundWithoutAnId(300);
    record(PaymentEvent.refunded("c", "re_1", Money.of(100)));
    returnedAsRefund(200);
    record(PaymentEvent.refunded("c", "re_2", Money.of(200)));
    assertThat(reversed("dp", 200).heldFromProviders()).isEqualTo(Money.of(500));
    assertThat(pending()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void requestedRefundGivesUpItsMatchWhenItsKeyArrives(int secondsBetweenEvents) {
    refundWithoutAnId(300);
    refund(200);
    provider.supportsListing = false;
    provider.responsesToLose = 1;
    sendRefunds();
    record(PaymentEvent.refunded("c", "earlier", Money.of(200)));
    clock.advance(Duration.ofSeconds(secondsBetweenEvents));
    PaymentEvent requested = PaymentEvent.refunded("c", "re_1", Money.of(200));
    assertThat(record(requested).heldFromProviders()).isEqualTo(Money.of(500));
    Order after = record(requested.withRefundKey(provider.requests().get(0).key()));
    assertThat(after.heldFromProviders()).isEqualTo(Money.of(500));
    assertThat(pending()).isEmpty();
  }

  @Test
  void amountThatMayBeAChargebackIsWrittenOffOnce() {
    engine.orders().ship(order).orElseThrow();
    returned(300);
    engine.payments().writeOff(order).orElseThrow();
    List<Row> before = rows();
    engine.payments().writeOff(order).orElseThrow();
    assertThat(rows()).isEqualTo(before);
    record(PaymentEvent.refunded("c", "re_1", Money.of(100)));
    assertThat(engine.reports().reversedOrders(PageRequest.oldestFirst(9)).items()).isEmpty();
    failed(300);
    untyped(PaymentEvent.reversed("c", "next", Money.of(300)));
    assertThat(engine.reports().reversedOrders(PageRequest.oldestFirst(9)).items()).hasSize(1);
  }

  @Test
  void secondIdOfARequestedRefundGivesUpItsMatch() {
    refundWithoutAnId(300);
    refund(200);
    sendRefunds();
    PaymentEvent alias = PaymentEvent.refunded("c", "alias", Money.of(200));
    record(alias);
    record(alias.withRefundKey(provider.requests().get(0).key()));
    assertThat(pending()).isEmpty();
  }
}

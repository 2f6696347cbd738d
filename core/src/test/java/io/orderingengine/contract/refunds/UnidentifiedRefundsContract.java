package io.orderingengine.contract.refunds;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.contract.support.JournalInvariants;
import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.contract.support.TestMaintenance;
import io.orderingengine.order.Order;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests stored refunds that were sent without recording the provider's id. */
abstract class UnidentifiedRefundsContract extends AbstractLedgerContract {
  private static final Duration HOUR = Duration.ofHours(1);

  @Test
  void refundIsCountedOnceDespiteUnrelatedWebhook() {
    received("c", 1_000);
    refundWithoutAnId(200);
    record(PaymentEvent.refunded("c", "re_dashboard", Money.of(7)));
    Order after = record(PaymentEvent.refunded("c", "re_job", Money.of(200)));
    assertThat(after.heldFromProviders()).isEqualTo(Money.of(793));
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 793");
  }

  @Test
  void failedRefundIsPendingAgainWithNewKey() {
    received("c", 1_000);
    refund(300);
    PendingRefund sent = pending().get(0);
    StoredPayments.sentWithoutId(engine, store, sent.id());
    record(PaymentEvent.refundFailed("c", "re_1", Money.of(300)));
    record(PaymentEvent.refundFailed("c", "re_1", Money.of(300)));
    record(PaymentEvent.refunded("c", "re_1", Money.of(300)));
    assertThat(pendingRefunds()).containsExactly("c 300");
    assertThat(keyOf(pending().get(0))).hasSize(36).isNotEqualTo(keyOf(sent));
  }

  @Test
  void refundIsNotMistakenForEarlierRefundWhenResponseIsLost() {
    received("c", 1_000);
    refundWithoutAnId(300);
    refund(300);
    provider.responsesToLose = 1;
    sendRefunds();
    provider.expireKeys();
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 300");
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 400");
  }

  @Test
  void refundIsCountedOnceIfWebhookArrivesDuringNextRefund() {
    received("c", 1_000);
    provider.supportsListing = false;
    refundWithoutAnId(300);
    refund(300);
    provider.beforeResponse = own -> record(PaymentEvent.refunded("c", "earlier", Money.of(300)));
    sendRefunds();
    assertThat(amountDue()).isZero();
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 400");
  }

  @Test
  void refundIsMatchedToOnlyOneWebhookWhenResponseIsLost() {
    received("c", 1_000);
    provider.supportsListing = false;
    refundWithoutAnId(300);
    refund(300);
    provider.responsesToLose = 1;
    sendRefunds();
    record(PaymentEvent.refunded("c", "earlier", Money.of(300)));
    record(PaymentEvent.refunded("c", "re_1", Money.of(300)));
    assertThat(amountDue()).isZero();
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void refundIsNotMistakenForEarlierRefundWhenWebhookPrecedesResponse() {
    received("c", 1_000);
    refundWithoutAnId(300);
    refund(300);
    provider.beforeResponse = this::record;
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 300");
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 400");
  }

  @Test
  @Tag("storage")
  void newDashboardRefundCountsBesideTheEarlierSum() {
    assertCancellationSends(400, 100);
  }

  @Test
  void newDashboardRefundAboveTheEarlierSumCountsToo() {
    received("c", 1_000);
    refundWithoutAnId(200);
    report(300);
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 500");
  }

  /** Lets a handler that cannot list events find the cancellation of an order of 1,000. */
  private PendingRefund cancelAfterReport(long earlier, long reported) {
    provider.supportsListing = false;
    received("c", 1_000);
    refundWithoutAnId(earlier);
    record(PaymentEvent.refunded("c", "re_doubt", Money.of(reported)));
    cancel();
    sendRefundsFor(HOUR);
    assertThat(provider.requests()).isEmpty();
    PendingRefund waiting = pending().get(0);
    assertThat(waiting.status()).isEqualTo(PendingRefund.Status.NEEDS_OPERATOR);
    assertThat(waiting.lastError()).contains("re_doubt", "retry");
    return waiting;
  }

  private void retryAndSend() {
    engine.payments().retryRefund(pending().get(pending().size() - 1).id()).orElseThrow();
    sendRefundsFor(HOUR);
  }

  @Test
  @Tag("storage")
  void reportThatMayBeNewStopsTheNextRefundUntilTheOldOneIsRecorded() {
    cancelAfterReport(300, 300);

    record(PaymentEvent.refunded("c", "re_old", Money.of(300)));
    retryAndSend();

    assertThat(provider.refunds()).containsExactly("c 400");
  }

  @Test
  void reportThatMayBeOldStopsTheNextRefundUntilTheOtherPartIsRecorded() {
    cancelAfterReport(300, 100);

    record(PaymentEvent.refunded("c", "re_rest", Money.of(200)));
    retryAndSend();

    assertThat(provider.refunds()).containsExactly("c 600", "c 100");
  }

  @Test
  void operatorsRetryEndsTheDoubtForLaterRefundsToo() {
    provider.supportsListing = false;
    received("c", 1_000);
    refundWithoutAnId(300);
    report(300);
    refund(100);
    sendRefunds();
    assertThat(provider.refunds()).isEmpty();

    engine.payments().retryRefund(pending().get(0).id()).orElseThrow();
    sendRefunds();
    cancel();
    sendRefunds();

    assertThat(provider.refunds()).containsExactly("c 100", "c 600");
  }

  @ParameterizedTest
  @CsvSource({"600, 600, c 400", "200, 300, c 500"})
  void reportWhoseAmountShowsItsAgeStopsNothing(long earlier, long reported, String sent) {
    provider.supportsListing = false;
    received("c", 1_000);
    refundWithoutAnId(earlier);
    report(reported);
    cancel();
    sendRefunds();
    assertThat(provider.refunds()).containsExactly(sent);
  }

  @Test
  void partsOfTheEarlierSumCountOnce() {
    assertCancellationSends(500, 200, 300);
  }

  @Test
  void newRefundAmongThePartsCountsOnce() {
    assertCancellationSends(350, 100, 150, 280, 120);
  }

  @Test
  void refundThatThePaymentCannotCoverIsAPartOfTheEarlierSum() {
    received("c", 1_000);
    refundWithoutAnId(900);
    assertThat(report(400).heldFromProviders()).isEqualTo(Money.of(100));
    report(50);
    assertThat(report(500).heldFromProviders()).isEqualTo(Money.of(50));
  }

  @Test
  void failedDashboardRefundDoesNotUndoTheEarlierSum() {
    received("c", 1_000);
    refundWithoutAnId(500);
    record(PaymentEvent.refundFailed("c", "new", Money.of(100)));
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void failedPartOfTheEarlierSumIsOwedAgain() {
    received("c", 1_000);
    refundWithoutAnId(500);
    record(PaymentEvent.refundFailed("c", "old", Money.of(200)));
    report(300);
    assertThat(pendingRefunds()).containsExactly("c 200");
  }

  @Test
  void listingInAnyOrderReplacesTheEarlierSum() {
    received("c", 1_000);
    refundWithoutAnId(500);
    List.of(100, 300, 200).forEach(amount -> provider.refund("c", amount));
    cancel();
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 100", "c 300", "c 200", "c 400");
  }

  @Test
  void partThatEqualsARefusedRefundStillCompletesTheEarlierSum() {
    received("c", 1_000);
    refundWithoutAnId(500);
    refund(200);
    provider.response = FakeProvider.Response.REFUSES;
    TestMaintenance.trySendRefunds(engine, provider);
    report(200);
    report(300);
    assertThat(pendingRefunds()).containsExactly("c 200");
  }

  @Test
  @Tag("storage")
  void lastPartOfTheEarlierSumChangesNoClosedDay() {
    received("c", 1_000);
    refundWithoutAnId(500);
    clock.advance(Duration.ofDays(1));
    report(200);
    List<Totals> closed = List.of(totals(0), totals(1));
    clock.advance(Duration.ofDays(1));
    report(300);

    assertThat(List.of(totals(0), totals(1))).isEqualTo(closed);
    assertThat(totals(1).plus(totals(2)).refunds().total()).isEqualTo(Money.ZERO);
    assertThat(JournalInvariants.assertHold(engine, day(0), day(2), ZoneOffset.UTC)).isNotEmpty();
  }

  @Test
  @Tag("storage")
  void earlierRefundDoesNotSettleARequestThatTimedOut() {
    provider.supportsListing = false;
    timeOutAndReport(400, 400);
    assertThat(pendingRefunds()).containsExactly("c 400");

    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 400");
    assertThat(provider.requests()).extracting(RefundRequest::key).containsOnly(firstKey());
    assertThat(cancel().heldFromProviders()).isEqualTo(Money.ZERO);
    assertThat(pendingRefunds()).containsExactly("c 200");
  }

  @Test
  void earlierRefundThatTheListingLacksDoesNotSettleARequest() {
    timeOutAndReport(400, 400);
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 400");
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void operatorDecidesThatTheReportWasTheEarlierRefund() {
    PendingRefund stuck = escalate(400, 400);
    engine.payments().retryRefund(stuck.id()).orElseThrow();
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 400");
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 200");
  }

  @Test
  void operatorDecidesThatTheReportWasTheResult() {
    escalate(400, 400);
    record(PaymentEvent.refunded("c", "d400", Money.of(400)).withRefundKey(firstKey()));
    assertThat(pendingRefunds()).isEmpty();
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 200");
  }

  @Test
  void possiblePartOfTheEarlierSumGoesToAnOperatorToo() {
    PendingRefund stuck = escalate(500, 200);
    engine.payments().confirmRefundNotMade(stuck.id()).orElseThrow();
    report(300);
    assertThat(pendingRefunds()).containsExactly("c 200");
  }

  @Test
  void reportAfterTheEscalationIsNamedToTheOperator() {
    received("c", 1_000);
    refundWithoutAnId(400);
    refund(400);
    provider.supportsListing = false;
    provider.response = FakeProvider.Response.FAILS;
    sendRefundsFor(HOUR.multipliedBy(2));
    report(400);
    assertNeedsOperator("d400");
  }

  @Test
  void repeatedRequestShowsThatTheReportWasItsResult() {
    received("c", 1_000);
    provider.supportsListing = false;
    refundWithoutAnId(300);
    refund(300);
    provider.responsesToLose = 1;
    sendRefunds();
    record(provider.events().get(0));
    sendRefundsFor(HOUR);
    assertThat(provider.refunds()).containsExactly("c 300");
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 400");
  }

  @Test
  void wholeEarlierSumCountsOnceAfterAnAmbiguousReport() {
    provider.supportsListing = false;
    loseResponseAndReportIt(500, 200);
    report(500);
    sendRefundsFor(HOUR);

    assertThat(provider.refunds()).containsExactly("c 200");
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 300");
  }

  @Test
  void ambiguousReportCompletesTheEarlierSum() {
    received("c", 1_000);
    provider.supportsListing = false;
    refundWithoutAnId(500);
    report(300);
    refund(500);
    sendRefunds();
    engine.payments().retryRefund(pending().get(0).id()).orElseThrow(); // takes the 300 for new
    provider.responsesToLose = 1;
    sendRefunds();
    report(200);
    record(provider.events().get(0));
    sendRefundsFor(HOUR);
    retryAndSend();

    assertThat(provider.refunds()).containsExactly("c 200", "c 200", "c 100");
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void oldRefundIsNotTakenForAPendingOneWhileAReportIsAmbiguous() {
    provider.supportsListing = false;
    received("c", 1_000);
    refundWithoutAnId(200);
    refund(200);
    refund(200);
    String key = keyOf(pending().get(0));
    provider.responsesToLose = 1;
    provider.beforeResponse = this::record;
    sendRefunds();
    provider.response = FakeProvider.Response.FAILS;
    sendRefundsFor(Duration.ofDays(1));

    record(PaymentEvent.refunded("c", "old", Money.of(200)));
    record(provider.events().get(0).withRefundKey(key));

    assertThat(pendingRefunds()).containsExactly("c 200");
  }

  @Test
  void retryAfterAllPartsOfTheEarlierSumSendsTheWholeRefund() {
    provider.supportsListing = false;
    timeOutAndReport(500, 300, 200);
    sendRefundsFor(HOUR);
    assertNeedsOperator("d300");
    retryAndSend();
    assertThat(pending().get(0).lastError()).contains("may be new", "d200");
    retryAndSend();

    assertThat(provider.refunds()).containsExactly("c 300");
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 200");
  }

  private void loseResponseAndReportIt(long earlier, long amount) {
    received("c", 1_000);
    refundWithoutAnId(earlier);
    refund(amount);
    provider.responsesToLose = 1;
    sendRefunds();
    record(provider.events().get(0));
  }

  private void assertCancellationSends(long expected, long... reported) {
    received("c", 1_000);
    refundWithoutAnId(500);
    for (long amount : reported) {
      report(amount);
      report(amount);
    }
    cancel();
    assertThat(pendingRefunds()).containsExactly("c " + expected);
  }

  private Order report(long amount) {
    return record(PaymentEvent.refunded("c", "d" + amount, Money.of(amount)));
  }

  private void timeOutAndReport(long earlier, long amount, long... reportedFirst) {
    received("c", 1_000);
    refundWithoutAnId(earlier);
    refund(amount);
    provider.response = FakeProvider.Response.FAILS;
    sendRefunds();
    provider.response = FakeProvider.Response.ACCEPTS;
    Arrays.stream(reportedFirst).forEach(this::report);
    report(amount);
  }

  /** Lets the request's key expire, so that no retry can show whose refund was reported. */
  private PendingRefund escalate(long earlier, long amount) {
    provider.supportsListing = false;
    timeOutAndReport(earlier, amount);
    clock.advance(FakeProvider.KEY_LIFETIME);
    sendRefunds();
    assertNeedsOperator("d" + amount);
    return pending().get(0);
  }

  private void assertNeedsOperator(String reported) {
    assertThat(pending())
        .singleElement()
        .satisfies(
            refund -> {
              assertThat(refund.status()).isEqualTo(PendingRefund.Status.NEEDS_OPERATOR);
              assertThat(refund.lastError()).contains(firstKey(), reported, "earlier refund");
            });
  }

  private String firstKey() {
    return provider.requests().get(0).key();
  }

  private static LocalDate day(int number) {
    return LocalDate.ofInstant(START, ZoneOffset.UTC).plusDays(number);
  }

  private Totals totals(int day) {
    return engine.reports().totals(day(day), day(day), ZoneOffset.UTC).total();
  }
}

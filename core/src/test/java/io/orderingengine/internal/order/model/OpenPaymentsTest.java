package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.DEADLINE;
import static io.orderingengine.internal.order.model.TestOrder.ID;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.OTHER_CARD;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OpenPaymentsTest {
  private static final GracePeriod GRACE = new GracePeriod(Duration.ofDays(1), true);
  private static final Duration SIX_HOURS = Duration.ofHours(6);
  private static final Instant LATER = NOW.plusSeconds(60);
  private static final Instant TOO_OLD = NOW.plus(Duration.ofDays(180));

  private static TestOrder open(TestOrder order) {
    return order.runs(o -> o.openPayments().open(CARD));
  }

  private static Optional<OpenPayments.Check> claim(TestOrder order) {
    SalesOrder change = order.begin();
    Optional<OpenPayments.Check> check = change.openPayments().claim(CARD, GRACE);
    order.end(change);
    return check;
  }

  private static TestOrder reportInProgress(TestOrder order) {
    OpenPayments.Check check = claim(order).orElseThrow();
    return order.runs(o -> o.openPayments().keepFor(check, SIX_HOURS, GRACE));
  }

  private static TestOrder failCheck(TestOrder order) {
    OpenPayments.Check check = claim(order).orElseThrow();
    return order.runs(o -> o.openPayments().backOff(check, GRACE, NOW));
  }

  private static Instant checkAt(TestOrder order) {
    assertThat(order.openPayments()).hasSize(1);
    return order.openPayments().get(0).checkAt();
  }

  @Test
  void openPaymentIsCheckedAtDeadline() {
    TestOrder order = open(placed());
    assertThat(order.openPayments()).containsExactly(new OpenPayment(CARD, NOW, DEADLINE, null, 0));
    Instant later = DEADLINE.plus(SIX_HOURS);
    assertThat(checkAt(order.accepts(o -> o.changeDeadline(later)))).isEqualTo(later);
  }

  @Test
  void closedPaymentNoLongerKeepsOrder() {
    TestOrder order = open(placed()).at(DEADLINE);
    assertThat(order.begin().openPayments().areGivenUp(GRACE)).isFalse();
    order.runs(o -> o.openPayments().close(CARD));
    assertThat(order.begin().openPayments().areGivenUp(GRACE)).isTrue();
    assertThat(claim(order)).isEmpty();
  }

  @Test
  void orderHasAtMost100OpenPayments() {
    OpenPayments payments = placed().begin().openPayments();
    IntStream.range(0, 100).forEach(i -> payments.open("page_" + i));
    assertThatIllegalStateException().isThrownBy(() -> payments.open(CARD));
    assertThat(payments.all()).hasSize(100).first().extracting(OpenPayment::id).isEqualTo("page_0");
  }

  @Test
  void paymentThatPaysOrderIsClosed() {
    assertThat(open(placed()).paidByCard().openPayments()).isEmpty();
    assertThat(open(placed()).receives(CARD, 1_000).receives(CARD, 3_000).openPayments()).isEmpty();
  }

  @Test
  void partlyPaidPaymentStaysOpen() {
    assertThat(checkAt(open(placed()).receives(CARD, 2_999))).isEqualTo(DEADLINE);
  }

  @Test
  void paymentThatRepaysChargebackIsClosed() {
    TestOrder order =
        open(
            placed()
                .receives(OTHER_CARD, 3_000)
                .records(PaymentEvent.reversed(OTHER_CARD, "dp", Money.of(1_000))));
    assertThat(checkAt(order.receives(CARD, 400))).isEqualTo(Require.LAST);
    assertThat(order.receives(CARD, 1_000).openPayments()).isEmpty();
  }

  @Test
  void paymentOfAmountDueIsClosedEvenIfItsReversalCameFirst() {
    TestOrder order = open(placed().receives(OTHER_CARD, 2_000)).chargedBack(1_000);
    assertThat(order.receives(CARD, 1_000).openPayments()).isEmpty();
  }

  @Test
  void surplusPaymentIsClosedOnceItHasBroughtWholePrice() {
    TestOrder order = open(placed().withPoints(500)).receives(OTHER_CARD, 2_500);
    assertThat(order.receives(CARD, 2_499).openPayments()).hasSize(1);
    assertThat(order.receives(CARD, 2_500).openPayments()).isEmpty();
    assertThat(open(placed()).cancelled().receives(CARD, 3_000).openPayments()).isEmpty();
  }

  @Test
  void paymentThatHasPaidIsNotOpened() {
    assertThat(open(placed().receives(OTHER_CARD, 2_000).receives(CARD, 1_000)).openPayments())
        .isEmpty();
    assertThat(open(placed().cancelled().receives(CARD, 3_000)).openPayments()).isEmpty();
  }

  @Test
  void paymentIsCheckedAtOnceIfOrderIsCancelledOrPaidOtherwise() {
    assertThat(checkAt(open(placed()).at(LATER).cancelled())).isEqualTo(LATER);
    TestOrder paid = open(placed()).at(LATER).accepts(SalesOrder::pay);
    assertThat(claim(paid).orElseThrow().request()).isEqualTo(new CloseRequest(ID, CARD, false));
  }

  @Test
  void paymentOfInvoiceIsNeverChecked() {
    assertThat(checkAt(open(placed()).invoiced())).isEqualTo(Require.LAST);
  }

  @Test
  void storedCheckThatIsDueOnInvoiceIsPostponed() {
    TestOrder order = open(placed()).given(facts -> facts.with(facts.lifecycle().accepted(NOW)));
    assertThat(claim(order.at(DEADLINE))).isEmpty();
    assertThat(checkAt(order)).isEqualTo(Require.LAST);
  }

  @Test
  void checkIsLeasedForFiveMinutesFromDeadline() {
    TestOrder order = open(placed());
    Instant end = DEADLINE.plusSeconds(300);
    assertThat(claim(order.at(DEADLINE.minusMillis(1)))).isEmpty();
    assertThat(claim(order.at(DEADLINE)))
        .contains(new OpenPayments.Check(new CloseRequest(ID, CARD, true), end));
    assertThat(claim(order.at(end.minusMillis(1)))).isEmpty();
    assertThat(claim(order.at(end))).isPresent();
  }

  @Test
  void paymentInProgressPostponesDeadline() {
    TestOrder order = reportInProgress(open(placed()).at(DEADLINE));
    assertThat(order.change()).isEqualTo(ChangeType.POSTPONED);
    assertThat(order.facts().lifecycle().expiresAt()).isEqualTo(DEADLINE.plus(SIX_HOURS));
    assertThat(checkAt(order)).isEqualTo(DEADLINE.plus(SIX_HOURS));
  }

  @Test
  void paymentInProgressNeverShortensDeadline() {
    TestOrder order = open(placed()).at(DEADLINE);
    OpenPayments.Check check = claim(order).orElseThrow();
    Instant later = DEADLINE.plus(Duration.ofDays(1));
    order
        .accepts(o -> o.changeDeadline(later))
        .runs(o -> o.openPayments().keepFor(check, SIX_HOURS, GRACE));
    assertThat(order.facts().lifecycle().expiresAt()).isEqualTo(later);
    assertThat(checkAt(order)).isEqualTo(DEADLINE.plus(SIX_HOURS));
  }

  @Test
  void resultOfCheckDoesNotReopenClosedPayment() {
    TestOrder order = open(placed()).at(DEADLINE);
    OpenPayments.Check check = claim(order).orElseThrow();
    order
        .runs(o -> o.openPayments().close(CARD))
        .runs(o -> o.openPayments().keepFor(check, SIX_HOURS, GRACE))
        .runs(o -> o.openPayments().backOff(check, GRACE, NOW));
    assertThat(order.openPayments()).isEmpty();
    assertThat(order.facts().lifecycle().expiresAt()).isEqualTo(DEADLINE);
  }

  @Test
  void failedCheckDoesNotOverrideNewSchedule() {
    TestOrder order = open(placed()).at(DEADLINE);
    OpenPayments.Check check = claim(order).orElseThrow();
    Instant later = DEADLINE.plus(SIX_HOURS);
    order
        .accepts(o -> o.changeDeadline(later))
        .runs(o -> o.openPayments().backOff(check, GRACE, NOW));
    assertThat(order.openPayments()).containsExactly(new OpenPayment(CARD, NOW, later, null, 0));
  }

  @Test
  void unwantedPaymentInProgressIsCheckedAgain() {
    TestOrder order = reportInProgress(open(placed()).cancelled());
    assertThat(checkAt(order)).isEqualTo(NOW.plus(SIX_HOURS));
    assertThat(order.facts().lifecycle().deadline()).isEqualTo(DEADLINE);
  }

  @Test
  void failedCheckOfUnwantedPaymentBacksOffWithoutGracePeriod() {
    TestOrder order = failCheck(open(placed()).cancelled().at(NOW.plusSeconds(600)));
    assertThat(order.openPayments())
        .containsExactly(new OpenPayment(CARD, NOW, NOW.plusSeconds(900), null, 0));
  }

  @Test
  void unwantedPaymentIsDroppedAfter180Days() {
    assertThat(
            reportInProgress(open(placed()).cancelled().at(TOO_OLD.minusSeconds(1))).openPayments())
        .hasSize(1);
    assertThat(reportInProgress(open(placed()).cancelled().at(TOO_OLD)).openPayments()).isEmpty();
    assertThat(failCheck(open(placed()).cancelled().at(TOO_OLD)).openPayments()).isEmpty();
  }

  @Test
  void paymentStopsPostponingDeadlineAfter180Days() {
    assertThat(claim(open(placed()).at(TOO_OLD)).orElseThrow().request().isWanted()).isFalse();
    TestOrder order = reportInProgress(open(placed()).at(TOO_OLD));
    assertThat(order.facts().lifecycle().expiresAt()).isEqualTo(DEADLINE);
    assertThat(order.openPayments().get(0).graceStart()).isEqualTo(TOO_OLD);
  }
}

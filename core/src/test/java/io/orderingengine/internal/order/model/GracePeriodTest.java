package io.orderingengine.internal.order.model;

import static io.orderingengine.internal.order.model.TestOrder.CARD;
import static io.orderingengine.internal.order.model.TestOrder.DEADLINE;
import static io.orderingengine.internal.order.model.TestOrder.NOW;
import static io.orderingengine.internal.order.model.TestOrder.OTHER_CARD;
import static io.orderingengine.internal.order.model.TestOrder.placed;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/**
 * The rules of "After an outage" in docs/integrations/providers.md. The deadline is Monday, 12:00.
 */
class GracePeriodTest {
  private static final Duration DAY = Duration.ofDays(1);
  private static final GracePeriod NO_CLOSER = new GracePeriod(DAY, false);

  private final TestOrder order = placed().runs(o -> o.openPayments().open(CARD));
  private GracePeriod grace = new GracePeriod(DAY, true);

  private static Instant monday(String time) {
    return Instant.parse("2026-03-02T" + time + "Z");
  }

  private static Instant tuesday(String time) {
    return monday(time).plus(DAY);
  }

  private static Instant wednesday(String time) {
    return tuesday(time).plus(DAY);
  }

  private OpenPayment payment() {
    return order.openPayments().get(0);
  }

  private OpenPayments.Check claim(Instant time) {
    SalesOrder change = order.at(time).begin();
    OpenPayments.Check check = change.openPayments().claim(CARD, grace).orElseThrow();
    order.end(change);
    return check;
  }

  private void failCheck(Instant time) {
    OpenPayments.Check check = claim(time);
    order.runs(o -> o.openPayments().backOff(check, grace, NOW));
  }

  private void waitWithoutCloser(Instant time) {
    order.at(time).runs(o -> o.openPayments().waitWithoutCheck(NO_CLOSER));
  }

  private boolean isGivenUp(GracePeriod period, Instant time) {
    return order.at(time).begin().openPayments().areGivenUp(period);
  }

  /** Fails a check at this time and each scheduled check, and returns when the order expires. */
  private Instant expiryIfChecksFailFrom(Instant first) {
    Instant time = first;
    for (int checks = 0; checks < 100; checks++) {
      failCheck(time);
      if (isGivenUp(grace, time)) {
        return time;
      }
      time = payment().checkAt();
    }
    throw new AssertionError("the order never expires");
  }

  @Test
  void checkThatAWrongClockHasScheduledBecomesDue() {
    Instant now = monday("12:30:00");
    var early = new OpenPayment(CARD, NOW, monday("21:30:00"), null, 0);
    var backedOff = early.checkedAt(monday("13:30:00"));

    assertThat(grace.withoutCheck(early, DEADLINE, now).checkAt()).isEqualTo(now);
    assertThat(grace.withoutCheck(backedOff, DEADLINE, now)).isEqualTo(backedOff);
  }

  @Test
  void processWithCloserTakesNoStepDuringTheLongestBackoff() {
    Duration minute = Duration.ofMinutes(1);

    assertThat(grace.timeWithoutStep()).isEqualTo(Duration.ofHours(1));
    assertThat(new GracePeriod(minute, true).timeWithoutStep()).isEqualTo(minute);
    assertThat(NO_CLOSER.timeWithoutStep()).isZero();
  }

  @Test
  void orderIsKeptForOneDayFromFirstFailedCheck() {
    assertThat(expiryIfChecksFailFrom(monday("12:00:00"))).isEqualTo(tuesday("12:00:00"));
  }

  @Test
  void outageBeforeFirstCheckDoesNotUseUpPeriod() {
    assertThat(expiryIfChecksFailFrom(tuesday("18:00:00"))).isEqualTo(wednesday("18:00:00"));
  }

  @Test
  void retriesWaitHalfTheFailingTimeBetweenTenSecondsAndOneHour() {
    failCheck(monday("12:00:00"));
    assertThat(payment().checkAt()).isEqualTo(monday("12:00:10"));
    failCheck(monday("12:10:00"));
    assertThat(payment().checkAt()).isEqualTo(monday("12:15:00"));
    failCheck(monday("15:00:00"));
    assertThat(payment().checkAt()).isEqualTo(monday("16:00:00"));
  }

  @Test
  void orderGetsTwoMoreHoursAfterOutage() {
    failCheck(monday("12:00:00"));
    assertThat(expiryIfChecksFailFrom(wednesday("09:00:00"))).isEqualTo(wednesday("11:00:00"));
  }

  @Test
  void outageNeverShortensPeriod() {
    failCheck(monday("12:00:00"));
    assertThat(expiryIfChecksFailFrom(monday("20:00:00"))).isEqualTo(tuesday("12:00:00"));
  }

  @Test
  void delayOfThreeHoursIsOutage() {
    grace = new GracePeriod(Duration.ofHours(4), true);
    failCheck(monday("12:00:00"));
    assertThat(expiryIfChecksFailFrom(monday("15:00:10"))).isEqualTo(monday("17:00:10"));
  }

  @Test
  void shorterDelayIsNoOutage() {
    grace = new GracePeriod(Duration.ofHours(4), true);
    failCheck(monday("12:00:00"));
    assertThat(expiryIfChecksFailFrom(monday("15:00:09"))).isEqualTo(monday("16:00:00"));
  }

  @Test
  void extensionIsNoLongerThanPeriod() {
    grace = new GracePeriod(Duration.ofMinutes(30), true);
    failCheck(monday("12:00:00"));
    assertThat(expiryIfChecksFailFrom(monday("20:00:00"))).isEqualTo(monday("20:30:00"));
  }

  @Test
  void periodIsExtendedAtMostThreeTimes() {
    for (int outages = 0; outages <= 4; outages++) {
      Instant time = DEADLINE.plus(DAY.multipliedBy(2L * outages));
      failCheck(time);
      assertThat(isGivenUp(grace, time)).as("after %d outages", outages).isEqualTo(outages == 4);
    }
  }

  @Test
  void closerIsAskedOnceMoreAfterPeriod() {
    failCheck(monday("12:00:00"));
    assertThat(isGivenUp(grace, tuesday("12:00:00"))).isFalse();
    assertThat(grace.needsStep(order.openPayments(), DEADLINE, tuesday("12:00:00"))).isFalse();
  }

  @Test
  void runningCheckKeepsOrderAfterPeriod() {
    grace = new GracePeriod(Duration.ofMinutes(30), true);
    failCheck(monday("12:00:00"));
    OpenPayments.Check unused = claim(monday("12:30:00"));
    assertThat(isGivenUp(grace, monday("12:31:00"))).isFalse();
    assertThat(isGivenUp(new GracePeriod(grace.length(), false), monday("12:31:00"))).isFalse();
  }

  @Test
  void laterDeadlineStartsNewPeriod() {
    failCheck(monday("12:00:00"));
    order.accepts(o -> o.changeDeadline(tuesday("09:00:00")));
    assertThat(expiryIfChecksFailFrom(tuesday("09:00:00"))).isEqualTo(wednesday("09:00:00"));
  }

  @Test
  void everyPaymentMustBeGivenUp() {
    Instant end = expiryIfChecksFailFrom(DEADLINE);
    order.runs(o -> o.openPayments().open(OTHER_CARD));
    assertThat(isGivenUp(grace, end)).isFalse();
  }

  @Test
  void withoutCloserPeriodBeginsAndCheckStaysDue() {
    assertThat(NO_CLOSER.needsStep(order.openPayments(), DEADLINE, monday("12:05:00"))).isTrue();
    waitWithoutCloser(monday("12:05:00"));
    assertThat(payment()).isEqualTo(new OpenPayment(CARD, NOW, DEADLINE, monday("12:05:00"), 0));
  }

  @Test
  void withoutCloserOrderExpiresWhenPeriodEnds() {
    waitWithoutCloser(monday("12:05:00"));
    assertThat(isGivenUp(NO_CLOSER, tuesday("12:04:59"))).isFalse();
    assertThat(NO_CLOSER.needsStep(order.openPayments(), DEADLINE, tuesday("12:04:59"))).isFalse();
    assertThat(isGivenUp(NO_CLOSER, tuesday("12:05:00"))).isTrue();
    assertThat(NO_CLOSER.needsStep(order.openPayments(), DEADLINE, tuesday("12:05:00"))).isTrue();
  }

  @Test
  void withoutCloserRunningCheckOfOtherProcessBeginsNoPeriod() {
    OpenPayments.Check unused = claim(DEADLINE);
    waitWithoutCloser(monday("12:01:00"));
    assertThat(payment().graceStart()).isNull();
  }

  @Test
  void withoutCloserOutageOfOtherProcessExtendsPeriod() {
    failCheck(monday("12:00:00"));
    assertThat(isGivenUp(NO_CLOSER, wednesday("09:00:00"))).isFalse();
    waitWithoutCloser(wednesday("09:00:00"));
    assertThat(isGivenUp(NO_CLOSER, wednesday("10:59:59"))).isFalse();
    assertThat(isGivenUp(NO_CLOSER, wednesday("11:00:00"))).isTrue();
  }

  @Test
  void closerThatAppearsLateGetsTwoMoreHours() {
    waitWithoutCloser(DEADLINE);
    assertThat(expiryIfChecksFailFrom(wednesday("09:00:00"))).isEqualTo(wednesday("11:00:00"));
  }
}

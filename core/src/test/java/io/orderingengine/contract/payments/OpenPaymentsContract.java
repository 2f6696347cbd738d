package io.orderingengine.contract.payments;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceReport;
import io.orderingengine.MaintenanceSettings;
import io.orderingengine.MaintenanceTask;
import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.order.NotAwaitingPayment;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.CloseRequest;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that an open payment keeps its order from expiring, and is closed at the provider once the
 * order no longer needs it.
 */
abstract class OpenPaymentsContract extends AbstractLedgerContract {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration DAY = Duration.ofDays(1);
  private static final CloseResult PAID =
      CloseResult.paid(List.of(PaymentEvent.received("c", Money.of(1_000))));

  private final List<CloseRequest> requests = new CopyOnWriteArrayList<>();

  private Order open(String paymentId) {
    return engine.payments().open(order, paymentId).orElseThrow();
  }

  private MaintenanceReport runAfter(Duration time, PaymentCloser closer) {
    clock.advance(time);
    MaintenanceSettings.of(engine.maintenance())
        .paymentCloser(
            request -> {
              requests.add(request);
              return closer.close(request);
            });
    return engine.maintenance().runOnce(MaintenanceTask.EXPIRY);
  }

  private OrderState stateAfter(Duration time, CloseResult result) {
    runAfter(time, request -> result).orElseThrow();
    return current().state();
  }

  @Test
  void openingAPaymentLeavesTheOrderUnchanged() {
    Order placed = current();

    assertThat(open("c")).isEqualTo(placed);
    clock.advance(Duration.ofSeconds(1));
    assertThat(open("d")).isEqualTo(open("d")).isEqualTo(current()).isEqualTo(placed);

    assertThat(engine.payments().openPayments(order)).containsExactly("c", "d");
    assertThat(engine.payments().history(order)).isEmpty();
    engine.payments().close(order, "c").orElseThrow();
    open("c");
    assertThat(engine.payments().openPayments(order)).containsExactly("d");
  }

  @Test
  void paymentOfAnotherOrderCannotBeOpened() {
    open("open");
    received("received", 1);
    OrderId other = place(0);

    for (String id : List.of("open", "received")) {
      assertRejected(() -> engine.payments().open(other, id), new PaymentOfAnotherOrder(id, order));
    }
  }

  @Test
  @Tag("storage")
  void abandonedPaymentIsCancelledBeforeItsOrderExpires() {
    open("c");

    assertThat(stateAfter(UNPAID_FOR.minusSeconds(1), CloseResult.cancelled()))
        .isEqualTo(OrderState.AWAITING_PAYMENT);
    assertThat(requests).isEmpty();
    assertThat(stateAfter(Duration.ofSeconds(1), CloseResult.cancelled()))
        .isEqualTo(OrderState.EXPIRED);

    stateAfter(DAY, CloseResult.cancelled());
    assertThat(requests).containsExactly(new CloseRequest(order, "c", true));
  }

  @Test
  void orderIsPaidIfProviderConfirmsPaymentAtExpiry() {
    open("page");

    assertThat(stateAfter(UNPAID_FOR, PAID)).isEqualTo(OrderState.AWAITING_SHIPMENT);

    Order paid = current();
    assertThat(received("c", 1_000)).isEqualTo(paid);
    assertThat(engine.payments().openPayments(order)).isEmpty();
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void deadlineIsExtendedWhilePaymentIsInProgress() {
    open("c");
    stateAfter(UNPAID_FOR, CloseResult.inProgress(DAY));

    for (int day = 0; day < 5; day++) {
      reopen();
      assertThat(current().expiresAt()).isEqualTo(clock.instant().plus(DAY));
      assertThat(stateAfter(DAY, CloseResult.inProgress(DAY)))
          .isEqualTo(OrderState.AWAITING_PAYMENT);
    }

    assertThat(received("c", 1_000).state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    stateAfter(DAY, CloseResult.cancelled());
    assertThat(requests).hasSize(6);
  }

  @Test
  void orderEventuallyExpiresIfPaymentStaysInProgress() {
    open("c");
    Duration month = Duration.ofDays(30);

    for (int i = 0; i < 7; i++) {
      stateAfter(i == 0 ? UNPAID_FOR : month, CloseResult.inProgress(month));
    }

    assertThat(stateAfter(DAY, CloseResult.inProgress(month))).isEqualTo(OrderState.EXPIRED);
  }

  @Test
  void paymentOfACancelledOrderIsClosedAtOnce() {
    open("c");
    cancel();

    stateAfter(Duration.ZERO, CloseResult.inProgress(DAY));
    assertThat(stateAfter(DAY, PAID)).isEqualTo(OrderState.CANCELLED);

    assertThat(requests).hasSize(2).containsOnly(new CloseRequest(order, "c", false));
    assertThat(pendingRefunds()).containsExactly("c 1000");
  }

  @Test
  void paymentIsClosedOnceTheOrderIsPaidInAnotherWay() {
    open("c");
    open("d");
    received("d", 1_000);

    stateAfter(Duration.ZERO, CloseResult.cancelled());

    assertThat(requests).containsExactly(new CloseRequest(order, "c", false));
  }

  @Test
  void paymentOfAcceptedUnpaidOrderStaysOpenUntilOrderIsCancelled() {
    open("c");
    engine.orders().acceptUnpaid(order).orElseThrow();

    stateAfter(DAY.multipliedBy(3), CloseResult.cancelled());
    assertThat(requests).isEmpty();
    cancel();
    stateAfter(Duration.ZERO, CloseResult.cancelled());

    assertThat(requests).containsExactly(new CloseRequest(order, "c", false));
  }

  @Test
  @Tag("storage")
  void expiryIsDelayedByOneDayIfOpenPaymentCannotBeClosed() {
    open("c");
    OrderId other = place(0);
    PaymentCloser down =
        request -> {
          throw new IOException("down");
        };

    MaintenanceReport report = runAfter(UNPAID_FOR, down);

    assertThat(report.failures()).hasSize(1);
    assertThat(engine.orders().find(other).orElseThrow().state()).isEqualTo(OrderState.EXPIRED);
    assertThat(runAfter(Duration.ZERO, down).failures())
        .as("tries before the pause ends")
        .isEmpty();
    assertThat(runAfter(DAY.minusHours(2), down).expiredOrders()).isZero();
    assertThat(runAfter(Duration.ofHours(2).minusSeconds(1), down).expiredOrders()).isZero();
    assertThat(runAfter(Duration.ofSeconds(1), down).expiredOrders()).isOne();
    stateAfter(Duration.ofHours(1), CloseResult.cancelled());
    assertThat(engine.payments().openPayments(order)).isEmpty();
  }

  @Test
  void orderIsPaidEvenIfMaintenanceFindsPaymentAfterGracePeriod() {
    open("c");

    assertThat(stateAfter(DAY.multipliedBy(2), PAID)).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void paymentCanBeOpenedAfterOutOfOrderRefundEvent() {
    engine.payments().record(order, PaymentEvent.refunded("c", "re", Money.of(1))).orElseThrow();

    open("c");

    assertThat(engine.payments().openPayments(order)).containsExactly("c");
  }

  @Test
  void openingAPaymentHasNoEffectIfItWasAlreadyReceived() {
    received("c", 1_000);

    open("c");

    assertThat(engine.payments().openPayments(order)).isEmpty();
  }

  @Test
  void orderExpiresAfterGracePeriodIfNoPaymentCloserIsConfigured() {
    open("c");
    try (OrderingEngine second =
        anotherEngine().openPaymentGracePeriod(Duration.ofHours(2)).build()) {
      clock.advance(DAY.multipliedBy(2));
      assertThat(expire(second)).isZero();
      clock.advance(Duration.ofHours(2).minusSeconds(1));
      assertThat(expire(second)).isZero();
      clock.advance(Duration.ofSeconds(1));
      assertThat(expire(second)).isOne();
    }
  }

  @Test
  void otherOrdersExpireWhileTheProviderHangs() throws InterruptedException {
    open("c");
    var asked = new CountDownLatch(1);
    var answer = new CountDownLatch(1);
    clock.advance(UNPAID_FOR);
    PaymentCloser hangs =
        request -> {
          asked.countDown();
          answer.await();
          return CloseResult.cancelled();
        };
    try (OrderingEngine second = anotherEngine().paymentCloser(hangs).build()) {
      var unused = second.maintenance().start(MaintenanceTask.EXPIRY);
      assertThat(asked.await(1, TimeUnit.MINUTES)).isTrue();
      OrderId other = place(0);
      engine.orders().changeDeadline(other, clock.instant()).orElseThrow();

      runAfter(Duration.ZERO, hangs).orElseThrow();

      assertThat(engine.orders().find(other).orElseThrow().state()).isEqualTo(OrderState.EXPIRED);
      assertThat(requests).as("requests while another process has the lease").isEmpty();
      assertThat(current().state()).isEqualTo(OrderState.AWAITING_PAYMENT);
      answer.countDown();
    }
  }

  @Test
  void paymentsOpenedDuringOrderCancellationAreAllClosed() {
    ConcurrentCallers.run(9, i -> i == 4 ? cancel() : open("pi_" + i));

    stateAfter(Duration.ZERO, CloseResult.cancelled());

    assertThat(requests).hasSize(8).doesNotHaveDuplicates();
    assertThat(engine.payments().openPayments(order)).isEmpty();
  }

  @Test
  void extendedDeadlinePostponesExpiryAndPaymentClosing() {
    open("c");
    clock.advance(UNPAID_FOR);
    Instant later = clock.instant().plus(DAY.multipliedBy(2));

    Order changed = engine.orders().changeDeadline(order, later).orElseThrow();

    assertThat(changed.expiresAt()).isEqualTo(later);
    assertThat(engine.orders().changeDeadline(order, later).orElseThrow()).isEqualTo(changed);
    assertThat(stateAfter(DAY, CloseResult.cancelled())).isEqualTo(OrderState.AWAITING_PAYMENT);
    assertThat(requests).isEmpty();
    assertThat(stateAfter(DAY, CloseResult.cancelled())).isEqualTo(OrderState.EXPIRED);
    assertRejected(
        () -> engine.orders().changeDeadline(order, later),
        new NotAwaitingPayment(order, OrderState.EXPIRED));
  }

  private static CloseResult rateLimited(CloseRequest request) throws IOException {
    throw new IOException("429 for " + request.paymentId());
  }

  @Test
  void processWithoutCloserLeavesTheCheckToAnotherProcess() {
    open("c");
    clock.advance(DAY.multipliedBy(2));
    assertThat(expire(engine)).isZero();
    assertThat(stateAfter(Duration.ZERO, PAID)).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void orderIsOpenWorkOnceItsChecksHaveFailedForFiveMinutes() {
    open("c");
    runAfter(Duration.ofHours(1), OpenPaymentsContract::rateLimited);
    assertThat(engine.reports().openWork().overdueOrders()).isZero();
    runAfter(Duration.ofMinutes(5), OpenPaymentsContract::rateLimited);
    assertThat(engine.reports().openWork().overdueOrders()).isOne();
  }

  @Test
  void gracePeriodBeginsWithFirstFailedCheckAndEndsWithAnotherCheck() {
    open("c");
    assertThat(runAfter(DAY.multipliedBy(2), OpenPaymentsContract::rateLimited).expiredOrders())
        .isZero();
    assertThat(engine.reports().openWork().overdueOrders()).isOne();
    assertThat(stateAfter(DAY.multipliedBy(2), PAID)).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void answerRestartsTheGracePeriod() {
    open("c");
    runAfter(UNPAID_FOR, OpenPaymentsContract::rateLimited);
    stateAfter(Duration.ofHours(1), CloseResult.inProgress(DAY));
    assertThat(runAfter(DAY, OpenPaymentsContract::rateLimited).expiredOrders()).isZero();
    assertThat(expiresAfter(DAY.minus(HOUR.multipliedBy(2)))).isFalse();
    assertThat(expiresAfter(HOUR.multipliedBy(2))).isTrue();
  }

  /** Returns whether the order expires in a run whose check fails. */
  private boolean expiresAfter(Duration time) {
    return runAfter(time, OpenPaymentsContract::rateLimited).expiredOrders() == 1;
  }

  @Test
  void orderSurvivesFailedCheckAfterOutage() {
    open("c");
    expiresAfter(UNPAID_FOR);
    assertThat(expiresAfter(DAY.multipliedBy(2))).isFalse();
    assertThat(engine.reports().openWork().overdueOrders()).isOne();
    assertThat(stateAfter(HOUR, PAID)).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void orderIsKeptForTwoHoursIfOutageEndsJustBeforeGracePeriod() {
    open("c");
    expiresAfter(UNPAID_FOR);
    assertThat(expiresAfter(DAY.minusSeconds(5))).isFalse();
    assertThat(expiresAfter(HOUR)).isFalse();
    assertThat(expiresAfter(HOUR)).isTrue();
  }

  @Test
  void checkThatIsLessThanThreeHoursLateDoesNotExtendGracePeriod() {
    open("c");
    try (OrderingEngine second =
        anotherEngine()
            .paymentCloser(OpenPaymentsContract::rateLimited)
            .openPaymentGracePeriod(HOUR.multipliedBy(2))
            .build()) {
      clock.advance(UNPAID_FOR);
      assertThat(second.maintenance().runOnce(MaintenanceTask.EXPIRY).expiredOrders()).isZero();
      clock.advance(HOUR.multipliedBy(3));
      assertThat(second.maintenance().runOnce(MaintenanceTask.EXPIRY).expiredOrders()).isOne();
    }
  }

  @Test
  void gracePeriodIsExtendedAtMostThreeTimes() {
    open("c");
    expiresAfter(UNPAID_FOR.plusMillis(123));
    for (int day = 1; day <= 4; day++) {
      reopen();
      assertThat(expiresAfter(DAY)).as("day %s", day).isEqualTo(day == 4);
    }
  }

  @Test
  void processWithoutCloserKeepsOrderForTwoHoursAfterOutage() {
    open("c");
    expiresAfter(UNPAID_FOR);
    try (OrderingEngine withoutCloser = anotherEngine().build()) {
      clock.advance(DAY.multipliedBy(2));
      for (int hour = 0; hour <= 2; hour++) {
        assertThat(expire(withoutCloser)).as("hour %s", hour).isEqualTo(hour == 2 ? 1 : 0);
        clock.advance(HOUR);
      }
    }
  }

  @Test
  void orderIsKeptIfLeaseOfFirstCheckAfterOutageRunsOut() {
    open("c");
    expiresAfter(UNPAID_FOR);
    try (OrderingEngine withoutCloser = anotherEngine().build()) {
      PaymentCloser stalls =
          request -> {
            clock.advance(HOUR);
            assertThat(expire(withoutCloser)).isZero();
            return PAID;
          };
      runAfter(DAY.multipliedBy(2), stalls).orElseThrow();
    }
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void orderDoesNotExpireDuringCheckEvenAfterGracePeriod() {
    open("c");
    runAfter(UNPAID_FOR, OpenPaymentsContract::rateLimited);
    try (OrderingEngine replica = anotherEngine().paymentCloser(request -> PAID).build();
        OrderingEngine withoutCloser = anotherEngine().build()) {
      PaymentCloser slow =
          request -> {
            assertThat(expire(replica) + expire(withoutCloser)).isZero();
            return PAID;
          };
      runAfter(DAY.multipliedBy(2), slow).orElseThrow();
    }
    assertThat(current().state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
  }
}

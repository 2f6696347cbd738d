package io.orderingengine.contract.payments;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.ColumnValues;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.contract.support.TestPayments;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.RecordedPaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how recorded payment events determine an order's amount due and pending refunds. */
abstract class LedgerContract extends AbstractLedgerContract {
  @Test
  void orderIsPaidWhenPartialPaymentsReachItsPrice() {
    assertThat(received("a", 300).toPay()).isEqualTo(Money.of(700));
    assertThat(received("a", 100).toPay()).isEqualTo(Money.of(700));
    Order paid = received("b", 900);
    assertThat(paid.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(pendingRefunds()).containsExactly("b 200");
    assertThat(received("b", 900)).isEqualTo(paid);
  }

  @Test
  void everyChangeIncrementsTheVersion() {
    long paid = received("a", 1_000).version();
    assertThat(received("b", 1_000).version()).isEqualTo(paid + 1);
    sendRefunds();
    assertThat(current().version()).isGreaterThan(paid + 1);
  }

  @Test
  void remainderIsStillDueAfterChargebackIsPartlyReinstated() {
    received("c", 1_000);
    refund(300);
    sendRefunds();
    reversed("dp", 1_000);
    Order reinstated = reinstated("dp", 300);
    assertThat(reinstated.toPay()).isEqualTo(Money.of(700));
    assertThat(reinstated.state()).isNotEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void nothingIsOwedWhenItemsAreReturnedAfterSecondChargeback() {
    received("c", 1_000);
    reversed("dp", 1_000);
    reinstated("dp", 1_000);
    reversed("dp SECOND_CHARGEBACK", 1_000);
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 2)), newKey())
        .orElseThrow();
    assertThat(pendingRefunds()).isEmpty();
    assertThat(amountDue()).isZero();
  }

  @Test
  void refundIsAssignedToPaymentWithRemainingFunds() {
    received("a", 600);
    cancel();
    record(PaymentEvent.refunded("a", "re", Money.of(1_000)));
    received("b", 400);
    received("a", 1_000);
    assertThat(pendingRefunds()).containsExactly("b 400");
  }

  @Test
  void secondPaymentIsKeptIfFirstPaymentWasRefundedInDashboard() {
    received("a", 1_000);
    received("b", 1_000);
    provider.refund("a", 1_000);
    sendRefunds();
    assertThat(provider.refunds()).containsExactly("a 1000");
    assertThat(pendingRefunds()).isEmpty();
    assertThat(amountDue()).isZero();
  }

  @Test
  void paymentIsRejectedIfItBelongsToAnotherOrder() {
    received("c", 1_000);
    OrderId other = place(0);
    assertRejected(
        () -> engine.payments().record(other, PaymentEvent.received("c", Money.of(1_000))),
        new PaymentOfAnotherOrder("c", order));
  }

  @Test
  void paymentOfUnknownOrderIsRejected() {
    OrderId unknown = OrderId.of(Long.MAX_VALUE);
    assertRejected(() -> TestPayments.receive(engine, unknown, "c", 1), new OrderNotFound(unknown));
  }

  @Test
  void sameEventIdWithDifferentAmountIsRejected() {
    received("c", 1_000);
    record(PaymentEvent.refunded("c", "re", Money.of(300)));
    reversed("dp", 300);
    reinstated("dp", 300);
    for (PaymentEvent event :
        List.of(
            PaymentEvent.refunded("c", "re", Money.of(200)),
            PaymentEvent.refundFailed("c", "re", Money.of(200)),
            PaymentEvent.reversed("c", "dp", Money.of(200)),
            PaymentEvent.reinstated("c", "dp", Money.of(200)))) {
      assertRejected(
          () -> engine.payments().record(order, event),
          new ConflictingPaymentEvent(event, Money.of(300)));
    }
  }

  @Test
  void amountsThatOverflowAreRejected() {
    received("c", 1_000);
    Money huge = Money.of(Long.MAX_VALUE);
    record(PaymentEvent.refunded("c", "one", huge));
    List<Row> before = rows();
    for (PaymentEvent event :
        List.of(PaymentEvent.refunded("c", "two", huge), PaymentEvent.reversed("c", "two", huge))) {
      assertThat(engine.payments().record(order, event).rejection())
          .containsInstanceOf(AmountOutOfRange.class);
    }
    assertThat(rows()).isEqualTo(before);
  }

  @Test
  void historyHasEachEventOnce() {
    List<PaymentEvent> events =
        List.of(
            PaymentEvent.received("c", Money.of(1_000)),
            PaymentEvent.refunded("c", "re", Money.of(100)),
            PaymentEvent.refundFailed("c", "re", Money.of(100)),
            PaymentEvent.reversed("c", "dp", Money.of(1_000)),
            PaymentEvent.reinstated("c", "dp", Money.of(300)));
    for (PaymentEvent event : events) {
      clock.advance(Duration.ofSeconds(1));
      record(event);
    }
    events.forEach(this::record);
    assertThat(engine.payments().history(order))
        .extracting(RecordedPaymentEvent::event)
        .isEqualTo(events);
    assertThat(engine.payments().history(OrderId.of(987_654_321))).isEmpty();
  }

  @Test
  void refundsOfAnEngineWithoutHandlerAreSentByAnother() {
    OrderId late = place(0);
    try (OrderingEngine second = anotherEngine().build()) {
      received("c", 1_000);
      engine.payments().record(late, PaymentEvent.received("part", Money.of(400))).orElseThrow();
      Refund refund = second.orders().refundGoodwill(order, Money.of(100), "refund").orElseThrow();
      Order cancelled = second.orders().cancel(order, "cancel").orElseThrow();
      assertThat(second.orders().refundGoodwill(order, Money.of(100), "refund").orElseThrow())
          .isEqualTo(refund);
      assertThat(second.orders().cancel(order, "cancel").orElseThrow()).isEqualTo(cancelled);
      OrderQuery query = OrderQuery.all().inState(OrderState.CANCELLED);
      assertThat(second.orders().page(query, PageRequest.oldestFirst(9)).items())
          .containsExactly(cancelled);
      clock.advance(UNPAID_FOR);
      assertThat(expire(second)).isOne();
    }
    sendRefunds();
    assertThat(provider.refunds()).containsExactlyInAnyOrder("c 100", "c 900", "part 400");
  }

  @Test
  void concurrentFirstPaymentsAreEachRecordedOnce() {
    List<OrderId> orders = Stream.generate(() -> place(0)).limit(20).toList();
    assertThat(
            ConcurrentCallers.run(
                40,
                i ->
                    engine
                        .payments()
                        .record(
                            orders.get(i / 2),
                            PaymentEvent.received("pi_" + i / 2, Money.of(1_000)))
                        .orElseThrow()
                        .status()))
        .containsOnly(OrderStatus.PAID);
    assertThat(engine.payments().pendingRefunds(PageRequest.oldestFirst(10)).items()).isEmpty();
  }

  /**
   * The expected amounts do not depend on the sequence of events, with one exception. If an order
   * has two payments, the sequence determines whether the order was ever fully paid, which affects
   * the amount due.
   */
  @Test
  void shuffledAndDuplicatedEventsGiveExpectedAmounts() {
    for (int seed = 1; seed <= 12; seed++) {
      var random = new Random(seed);
      long granted = random.nextInt(3) * 500L;
      long eventSeed = random.nextLong();
      for (int round = 0; round < 2; round++) {
        order = place(0);
        engine.orders().acceptUnpaid(order).orElseThrow();
        List<PaymentEvent> events = events(new Random(eventSeed), order + "-");
        long held = sum(events, LedgerContract::held);
        List<Runnable> steps = new ArrayList<>();
        events.forEach(
            event -> steps.addAll(Collections.nCopies(1 + random.nextInt(2), () -> record(event))));
        steps.add(granted == 1_000 ? this::cancel : granted == 500 ? () -> refund(500) : () -> {});
        Collections.shuffle(steps, random);
        steps.forEach(Runnable::run);
        long entitled = 1_000 - granted;
        long shortfall = Math.max(0, entitled - held);
        boolean wasPaid = current().payment().paidAt() != null;
        long expectedDue =
            wasPaid ? Math.min(shortfall, sum(events, LedgerContract::netReversal)) : shortfall;
        long owed = pending().stream().mapToLong(refund -> refund.amount().amount()).sum();
        assertThat(List.of(amountDue(), owed))
            .as("due and owed for seed %s: %s", seed, events)
            .containsExactly(expectedDue, Math.max(0, held - entitled));
      }
    }
  }

  private static List<PaymentEvent> events(Random random, String prefix) {
    List<PaymentEvent> events = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      String payment = prefix + random.nextInt(2);
      Money amount = Money.of(List.of(100, 300, 300, 700, 1_000).get(random.nextInt(5)));
      switch (random.nextInt(8)) {
        case 0 -> events.add(PaymentEvent.refunded(payment, "re" + i, amount));
        case 1 ->
            events.addAll(
                List.of(
                    PaymentEvent.refunded(payment, "re" + i, amount),
                    PaymentEvent.refundFailed(payment, "re" + i, amount)));
        case 2 -> events.add(PaymentEvent.reversed(payment, "dp" + i, amount));
        case 3 ->
            events.addAll(
                List.of(
                    PaymentEvent.reversed(payment, "dp" + i, amount),
                    PaymentEvent.reinstated(payment, "dp" + i, Money.of(300))));
        case 4 -> events.add(PaymentEvent.reinstated(payment, "dp" + i, amount));
        default -> events.add(PaymentEvent.received(payment, amount.plus(amount)));
      }
    }
    return events;
  }

  /**
   * Sums a per-payment amount over all payments that have a RECEIVED event.
   *
   * @param amount computes the amount from one payment's totals, which are keyed by event type
   */
  private static long sum(
      List<PaymentEvent> events, ToLongFunction<Map<PaymentEvent.Type, Long>> amount) {
    long total = 0;
    for (List<PaymentEvent> payment :
        events.stream().collect(Collectors.groupingBy(PaymentEvent::paymentId)).values()) {
      Map<PaymentEvent.Type, Long> sums = new HashMap<>();
      for (PaymentEvent event : payment) {
        sums.merge(
            event.type(),
            event.amount().amount(),
            event.type() == PaymentEvent.Type.RECEIVED ? Math::max : Long::sum);
      }
      total += sums.containsKey(PaymentEvent.Type.RECEIVED) ? amount.applyAsLong(sums) : 0;
    }
    return total;
  }

  private static long held(Map<PaymentEvent.Type, Long> sums) {
    return sums.getOrDefault(PaymentEvent.Type.RECEIVED, 0L)
        - sums.getOrDefault(PaymentEvent.Type.REFUNDED, 0L)
        + sums.getOrDefault(PaymentEvent.Type.REFUND_FAILED, 0L)
        - netReversal(sums);
  }

  private static long netReversal(Map<PaymentEvent.Type, Long> sums) {
    return Math.max(
        0,
        sums.getOrDefault(PaymentEvent.Type.REVERSED, 0L)
            - sums.getOrDefault(PaymentEvent.Type.REINSTATED, 0L));
  }

  @Test
  void cancellationDoesNotRecreateMissingPendingRefund() {
    received("c", 1_000);
    refund(300);
    RepaymentRow sent = StoreInvariants.rows(store.queries(), Table.REPAYMENTS).get(0);
    store.commit(Changes.builder().update(Table.REPAYMENTS, sent, withdrawn(sent)).build());
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 700");
    store.commit(Changes.builder().update(Table.REPAYMENTS, withdrawn(sent), sent).build());
  }

  @Test
  void auditDetectsExcessPendingRefund() {
    received("a", 1_000);
    received("c", 1_000);
    reversed("dp", 100);
    long id = store.reserveIds(1);
    OrderRow row = store.queries().find(Table.ORDERS, order.value());
    RepaymentRow extra = RepaymentRow.pending(id, order.value(), "REFUND", "a", 50, START, null);
    OrderRow lower = ColumnValues.with(Table.ORDERS, row, "outside_amount", 950L);
    store.commit(
        Changes.builder().insert(Table.REPAYMENTS, extra).update(Table.ORDERS, row, lower).build());
    assertThat(engine.audit().drifts())
        .containsExactly(new Drift("pending refunds of order", order.value(), 950, 900));
    store.commit(
        Changes.builder()
            .update(Table.REPAYMENTS, extra, withdrawn(extra))
            .update(Table.ORDERS, lower, row)
            .build());
  }

  private static RepaymentRow withdrawn(RepaymentRow row) {
    return ColumnValues.with(Table.REPAYMENTS, row, Map.of("done_at", START, "failed_at", START));
  }
}

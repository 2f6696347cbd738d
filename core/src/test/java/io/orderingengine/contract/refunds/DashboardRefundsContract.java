package io.orderingengine.contract.refunds;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a refund made in the provider's dashboard creates no amount due, and that a payment's
 * events may arrive in any order.
 */
abstract class DashboardRefundsContract extends AbstractLedgerContract {
  private Order dashboardRefund(long amount) {
    return record(PaymentEvent.refunded("c", "re_" + amount, Money.of(amount)));
  }

  private List<Order> inState(OrderState state) {
    return engine
        .orders()
        .page(OrderQuery.all().inState(state), PageRequest.oldestFirst(9))
        .items();
  }

  private static String describe(Order order) {
    return order.state() + " " + order.toPay();
  }

  @Test
  void partialDashboardRefundLeavesOrderReadyToShip() {
    received("c", 1_000);

    Order after = dashboardRefund(300);

    assertThat(describe(after)).isEqualTo("AWAITING_SHIPMENT 0");
    assertThat(current()).isEqualTo(after);
    assertThat(inState(OrderState.AWAITING_SHIPMENT)).containsExactly(after);
    assertThat(inState(OrderState.PAYMENT_REVERSED)).isEmpty();
    assertRejected(() -> engine.orders().pay(order), new NotPayable(order, OrderStatus.PAID));
    assertThat(engine.orders().ship(order).orElseThrow().state()).isEqualTo(OrderState.SHIPPED);
  }

  @Test
  void orderIsMarkedRefundedAfterFullDashboardRefund() {
    received("c", 1_000);

    Order after = dashboardRefund(1_000);

    assertThat(describe(after)).isEqualTo("REFUNDED 0");
    assertThat(inState(OrderState.REFUNDED)).containsExactly(after);
    assertThat(inState(OrderState.AWAITING_SHIPMENT)).isEmpty();
  }

  @Test
  void orderCanShipAfterFullCardRefundIfPartlyPaidFromBalance() {
    order = place(600);
    received("c", 400);

    assertThat(describe(dashboardRefund(400))).isEqualTo("AWAITING_SHIPMENT 0");
  }

  @Test
  void amountDueIncludesChargebackButNotDashboardRefund() {
    received("c", 1_000);
    dashboardRefund(300);

    assertThat(describe(reversed("dp", 500))).isEqualTo("PAYMENT_REVERSED 500");
    assertThat(inState(OrderState.PAYMENT_REVERSED)).containsExactly(current());
    engine.orders().pay(order).orElseThrow();
    assertThat(balance(ada)).isEqualTo(4_500);

    assertThat(describe(reinstated("dp", 500))).isEqualTo("AWAITING_SHIPMENT 0");
    assertThat(balance(ada)).isEqualTo(5_000);
    assertThat(pendingRefunds()).isEmpty();
  }

  /** The customer keeps a mug for 500, but the card has paid only 1,000 - 600 - 300. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void returnThatWasRefundedAndChargedBackIsDueUntilGranted(boolean isRefundReportedLate) {
    received("c", 1_000);
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(mug, 1)), newKey())
        .orElseThrow();
    if (!isRefundReportedLate) {
      dashboardRefund(300);
    }
    reversed("dp", 600);
    engine.orders().pay(order).orElseThrow();
    dashboardRefund(300);

    assertThat(amountDue()).isEqualTo(isRefundReportedLate ? 300 : 0);
    assertThat(balance(ada) - amountDue()).isEqualTo(4_600);

    refund(300);
    assertThat(describe(current())).isEqualTo("AWAITING_SHIPMENT 0");
    assertThat(balance(ada)).isEqualTo(4_900);
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void laterRefundIsReducedByDashboardRefund() {
    received("c", 1_000);
    assertThat(dashboardRefund(300).toPay()).isEqualTo(Money.ZERO);
    List<ReturnedItem> oneMug = List.of(ReturnedItem.toStock(mug, 1));

    Refund refund =
        engine.orders().grantRefund(order, NewRefund.empty().items(oneMug), "return").orElseThrow();

    assertThat(pendingRefunds()).containsExactly("c 200");
    assertThat(refund.alreadyReturned()).isEqualTo(Money.of(300));
    assertThat(
            engine
                .orders()
                .grantRefund(order, NewRefund.empty().items(oneMug), "return")
                .orElseThrow())
        .isEqualTo(refund);
    assertThat(refund(300).alreadyReturned()).isEqualTo(Money.ZERO);
    assertThat(pendingRefunds()).containsExactly("c 200", "c 300");
  }

  @Test
  void chargebackIsAppliedEvenIfReportedBeforeThePayment() {
    assertThat(describe(reversed("dp", 1_000))).isEqualTo("AWAITING_PAYMENT 1000");
    assertThat(describe(received("c", 1_000))).isEqualTo("PAYMENT_REVERSED 1000");

    clock.advance(UNPAID_FOR);
    assertThat(expire(engine)).isZero();
  }

  @Test
  void finalStateDoesNotDependOnSequenceOfPaymentEvents() {
    for (int seed = 1; seed <= 12; seed++) {
      var random = new Random(seed);
      long[] amounts = random.longs(5, 1, 5).map(steps -> 250 * steps).toArray();
      long total = List.of(600L, 1_000L, 1_000L, 1_500L).get(random.nextInt(4));
      int omitted = random.nextInt(16);
      Set<String> results = new HashSet<>();
      for (int round = 0; round < 3; round++) {
        order = place(0);
        String id = "pi_" + order;
        List<PaymentEvent> events = new ArrayList<>();
        events.add(PaymentEvent.refunded(id, "re", Money.of(amounts[0])));
        events.add(PaymentEvent.refundFailed(id, "re", Money.of(amounts[0])));
        events.add(PaymentEvent.reversed(id, "dp", Money.of(amounts[1])));
        events.add(PaymentEvent.reinstated(id, "dp", Money.of(amounts[2])));
        List<PaymentEvent> all = List.copyOf(events);
        events.removeIf(event -> (omitted >> all.indexOf(event) & 1) == 1);
        Collections.shuffle(events, random);
        // The RECEIVED event comes first in round 0, in the middle in round 1, and last in round 2.
        events.add(round * events.size() / 2, PaymentEvent.received(id, Money.of(total)));
        events.forEach(this::record);
        long owed = pending().stream().mapToLong(refund -> refund.amount().amount()).sum();
        results.add(describe(current()) + " " + owed);
      }
      assertThat(results).as("states for seed %s", seed).hasSize(1);
    }
  }

  @Test
  void paymentIdIsNotTruncatedIfItEndsWithOrderId() {
    receive(engine, place(0), "Invoice", 1_000);
    String id = "Invoice #" + order;
    received(id, 400);

    assertThat(engine.payments().history(order))
        .extracting(recorded -> recorded.event().paymentId())
        .containsExactly(id);
    received(id, 700);
    clock.advance(Duration.ofSeconds(1));
    received("c", 300);
    cancel();
    sendRefunds();
    assertThat(provider.refunds()).containsExactlyInAnyOrder(id + " 700", "c 300");
  }

  @Test
  void remainingAmountDueCanBePaidFromBalance() {
    order = place(600);
    Order unpaid = received("c", 100);

    Money part = unpaid.balanceAmount().plus(unpaid.toPay());

    assertThat(describe(engine.orders().payFromBalance(order, part).orElseThrow()))
        .isEqualTo("AWAITING_SHIPMENT 0");
    assertThat(pendingRefunds()).isEmpty();
  }
}

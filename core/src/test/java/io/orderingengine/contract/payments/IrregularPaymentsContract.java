package io.orderingengine.contract.payments;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests provider payments that are partial, excessive, duplicated, late or reversed. */
abstract class IrregularPaymentsContract extends AbstractLedgerContract {
  @Test
  void paymentTotalsAreCumulativeAndStaleTotalIsIgnored() {
    Order part = received("t", 600);
    assertThat(List.of(part.status(), part.toPay()))
        .containsExactly(OrderStatus.PLACED, Money.of(400));
    assertThat(received("t", 1_000).status()).isEqualTo(OrderStatus.PAID);
    assertThat(received("t", 600).toPay()).isEqualTo(Money.ZERO);
    assertThat(pendingRefunds()).isEmpty();
    assertThat(engine.orders().findByPaymentReference("t").orElseThrow().id()).isEqualTo(order);
  }

  /**
   * Records a payment concurrently with the order's expiry, and returns whether the order ends up
   * paid.
   */
  private boolean payWhileExpiring(String reference, long amount) {
    clock.advance(UNPAID_FOR);
    CompletableFuture<Integer> expiry = CompletableFuture.supplyAsync(() -> expire(engine));
    received(reference, amount);
    expiry.join();
    return engine.orders().find(order).orElseThrow().status() == OrderStatus.PAID;
  }

  @Test
  void paymentIsEitherAppliedOrRefundedWhenRacingWithExpiry() {
    for (int i = 0; i < 20; i++) {
      order = place(0);
      String first = "a" + i;
      String rest = "b" + i;
      received(first, 600);
      boolean isPaid = payWhileExpiring(rest, 400);
      assertThat(pendingRefunds()).hasSize(isPaid ? 0 : 2);
    }
  }

  @Test
  void underpaymentRacingWithExpiryIsRefunded() {
    received("a", 600);
    assertThat(payWhileExpiring("b", 300)).isFalse();
    expire(engine);
    assertThat(pendingRefunds()).containsExactlyInAnyOrder("a 600", "b 300");
  }

  @Test
  void onlyOneOrderIsPaidWhenTwoOrdersRaceForSamePayment() {
    for (int i = 0; i < 20; i++) {
      List<OrderId> both = List.of(place(0), place(0));
      String reference = "c" + i;
      var event = PaymentEvent.received(reference, Money.of(1_000));
      List<Outcome<Order>> outcomes =
          both.parallelStream().map(each -> engine.payments().record(each, event)).toList();
      assertThat(outcomes).filteredOn(Outcome::isAccepted).hasSize(1);
      OrderId paid = engine.orders().findByPaymentReference(reference).orElseThrow().id();
      assertThat(outcomes).contains(Outcome.rejected(new PaymentOfAnotherOrder(reference, paid)));
      assertThat(both)
          .allSatisfy(each -> assertThat(engine.payments().pendingRefunds(each)).isEmpty());
    }
  }

  @Test
  void payDebitsOnlyWhatAPartialPaymentHasLeft() {
    received("a", 600);
    assertThat(engine.orders().pay(order).orElseThrow().status()).isEqualTo(OrderStatus.PAID);
    assertThat(pendingRefunds()).isEmpty();
    assertThat(balance(ada)).isEqualTo(4_600);
    cancel();
    assertThat(pendingRefunds()).containsExactly("a 600");
    assertThat(balance(ada)).isEqualTo(5_000);
  }

  @Test
  void nothingIsDueAfterNewPaymentReplacesReversedPayment() {
    received("c", 1_000);
    assertThat(reversed("r1", 1_000).toPay()).isEqualTo(Money.of(1_000));
    assertThat(received("transfer", 1_000).toPay()).isEqualTo(Money.ZERO);
    assertThat(pendingRefunds()).isEmpty();
    cancel();
    assertThat(pendingRefunds()).containsExactly("transfer 1000");
  }

  @Test
  void partialReversalReducesRefundOnCancellation() {
    received("c", 1_000);
    assertThat(reversed("correction", 900).toPay()).isEqualTo(Money.of(900));
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 100");
  }

  @Test
  void excessDuplicateAndLatePaymentsAreRefunded() {
    received("c", 1_200);
    assertThat(pendingRefunds()).containsExactly("c 200");
    sendRefunds();
    received("again", 1_000);
    assertThat(pendingRefunds()).containsExactly("again 1000");
    sendRefunds();
    cancel();
    sendRefunds();
    assertThat(received("late", 50).status()).isEqualTo(OrderStatus.CANCELLED);
    assertThat(received("late", 80).toPay()).isEqualTo(Money.ZERO);
    assertThat(pendingRefunds()).containsExactly("late 50", "late 30");
  }

  @Test
  void lastPaymentPaysTheOrderEvenIfItIsSmaller() {
    received("a", 600);
    assertThat(received("b", 400).payment().reference()).isEqualTo("b");
  }

  @Test
  void historyShowsNoReceiptBeforeTheMoneyArrives() {
    reversed("dp_1", 300);
    assertThat(engine.payments().history(order))
        .extracting(recorded -> recorded.event().type())
        .containsExactly(PaymentEvent.Type.REVERSED);
  }

  @Test
  void refundAtTheProviderIsNotDueAfterChargebackWasRepaid() {
    received("c", 1_000);
    reversed("dp_1", 300);
    engine.orders().pay(order).orElseThrow();
    record(PaymentEvent.refunded("c", "re_1", Money.of(200)));
    assertThat(amountDue()).isZero();
  }

  /** Engines on schema version 5 derive a missing amount from the paying payment alone. */
  @Test
  void orderRowStoresTheHeldAmountOnlyIfSeveralPaymentsHoldIt() {
    receive(engine, place(0), "whole", 1_000);
    received("a", 600);
    received("b", 400);
    assertThat(StoreInvariants.rows(store.queries(), Table.ORDERS))
        .extracting(OrderRow::outsideAmount)
        .containsExactly(1_000L, null);
  }

  @Test
  void failedRefundIsRepeatedOnItsOwnPayment() {
    received("a", 600);
    received("b", 500);
    sendRefunds();
    record(PaymentEvent.refundFailed("b", "re_1", Money.of(100)));
    assertThat(pendingRefunds()).containsExactly("b 100");
  }

  @Test
  void refusedPaymentIsNeverTheOneThatPaidTheOrder() {
    engine.orders().acceptUnpaid(order).orElseThrow();
    received("c", 600);
    var refused =
        new OutsidePaymentRow(store.reserveIds(1), order.value(), "wrong", 900, true, START, START);
    store.commit(Changes.builder().insert(Table.OUTSIDE_PAYMENTS, refused).build());
    refund(400);
    assertThat(current().payment().reference()).isEqualTo("c");
    assertThat(pendingRefunds()).containsExactly("wrong 900");
  }
}

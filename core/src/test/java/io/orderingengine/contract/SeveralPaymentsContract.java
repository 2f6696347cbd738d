package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Test;

/** Tests orders whose money comes from several payments, or leaves in several ways. */
public abstract class SeveralPaymentsContract extends AbstractLedgerContract {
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

package io.orderingengine.contract.balances;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.contract.support.AbstractInvoiceContract;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Orders;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Totals;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests refunds that go to the balance instead of the card. */
abstract class StoreCreditContract extends AbstractInvoiceContract {
  private static final Money HALF = Money.of(500);

  private Orders asCredit() {
    return engine.orders().asStoreCredit();
  }

  @Test
  void creditIsARefundThatNoProviderSees() {
    received("c", 1_000);
    var one = List.of(ReturnedItem.toStock(mug, 1));
    Refund refund = asCredit().grantRefund(order, NewRefund.empty().items(one), "k").orElseThrow();

    assertThat(refund.toBalance()).isEqualTo(HALF);
    assertThat(asCredit().grantRefund(order, NewRefund.empty().items(one), "k").orElseThrow())
        .isEqualTo(refund);
    assertRejected(
        () -> engine.orders().grantRefund(order, NewRefund.empty().items(one), "k"),
        new KeyReused("k"));
    assertThat(balance(ada)).isEqualTo(5_500);
    assertThat(sendRefunds()).isZero();
    assertThat(engine.payments().history(order)).hasSize(1);
    assertThat(totals().refunds()).isEqualTo(new Amounts(HALF, Money.ZERO));
    assertThat(engine.orders().account(order).orElseThrow().storeCredit()).isEqualTo(HALF);
    assertThat(current().refundableAmount()).isEqualTo(HALF);
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 500");
  }

  @Test
  void repeatedRefundAndCancellationAreCreditedOnce() {
    received("c", 1_000);
    for (int attempt = 0; attempt < 2; attempt++) {
      asCredit().refundGoodwill(order, Money.of(300), "part").orElseThrow();
      asCredit().cancel(order, "rest").orElseThrow();
    }
    assertThat(pendingRefunds()).isEmpty();
    assertThat(balance(ada)).isEqualTo(6_000);
  }

  @Test
  void replayOfACardRefundIgnoresTheCreditOfAnotherRefund() {
    received("c", 1_000);
    Refund toCard = engine.orders().refundGoodwill(order, Money.of(300), "card").orElseThrow();
    asCredit().refundGoodwill(order, HALF).orElseThrow();

    assertThat(engine.orders().refundGoodwill(order, Money.of(300), "card").orElseThrow())
        .isEqualTo(toCard);
  }

  @Test
  void historyAndStatementLinkEachOther() {
    received("c", 1_000);
    asCredit().withReason("asked for it").cancel(order).orElseThrow();
    BalanceEntry entry = engine.balances().statement(ada, PAGE).items().get(1).entry();

    assertThat(entry.type()).isEqualTo(BalanceEntryType.STORE_CREDIT);
    assertThat(entry.orderId()).isEqualTo(order);
    assertThat(engine.balances().history(ada, PAGE).items()).endsWith(entry);
    assertThat(engine.orders().history(order))
        .map(
            step ->
                "%s %s %s %s"
                    .formatted(step.type(), step.amount(), step.reference(), step.reason()))
        .endsWith("CANCELLED 1000 null asked for it", "STORE_CREDIT 1000 " + entry.id() + " null");
  }

  @Test
  void pendingRefundsStillGoToTheCard() {
    order = place(100);
    received("c", 500);
    received("d", 400);
    refund(300);
    asCredit().cancel(order, "k").orElseThrow();
    assertThat(pendingRefunds()).containsExactly("c 300");
    assertThat(balance(ada)).isEqualTo(5_600);
    assertThat(totals().refunds()).isEqualTo(new Amounts(Money.of(700), Money.of(300)));
  }

  @Test
  void moneyThatTheCustomerAlreadyHasIsNotCredited() {
    received("c", 1_000);
    record(PaymentEvent.refunded("c", "dashboard", Money.of(300)));
    assertThat(asCredit().refundGoodwill(order, HALF).orElseThrow().toBalance())
        .isEqualTo(Money.of(200));
    assertThat(balance(ada)).isEqualTo(5_200);
  }

  @Test
  void laterChargebackBecomesDue() {
    received("c", 1_000);
    asCredit().refundGoodwill(order, HALF).orElseThrow();
    assertThat(reversed("dp", 1_000).toPay()).isEqualTo(Money.of(1_000));
    assertThat(reinstated("dp", 1_000).toPay()).isEqualTo(Money.ZERO);
    assertThat(pending()).isEmpty();
  }

  @Test
  void creditedInstalmentOfAnUnpaidOrderIsNoRevenue() {
    received("c", 400);
    asCredit().cancel(order).orElseThrow();
    assertThat(balance(ada)).isEqualTo(5_400);
    assertThat(totals()).isEqualTo(Totals.ZERO);
  }

  @Test
  void creditThatWouldOverflowTheBalanceIsRejected() {
    received("c", 1_000);
    engine.balances().topUp(ada, Money.of(Long.MAX_VALUE - 5_499)).orElseThrow();
    assertRejected(
        () -> asCredit().refundGoodwill(order, HALF), new AmountOutOfRange("balance", HALF));
  }
}

package io.orderingengine.contract.payments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.StoredPayments;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests stored payments that were refused, and therefore never count towards their order. */
abstract class RefusedPaymentsContract extends AbstractLedgerContract {
  private long refused(String paymentId, long amount) {
    return StoredPayments.refusedPayment(store, order, paymentId, amount, START);
  }

  @Test
  @Tag("storage")
  void orderIsFoundByTheReferenceOfARefusedPayment() {
    refused("wrong", 600);
    assertThat(engine.orders().findByPaymentReference("wrong")).contains(current());

    Order paid = received("c", 1_000);
    assertThat(engine.orders().findByPaymentReference("wrong")).contains(paid);
    assertThat(engine.orders().findByPaymentReference("other")).isEmpty();
  }

  @Test
  void paymentIsRefundedInFullEvenIfItLaterReachesThePrice() {
    refused("c", 1);
    assertThat(received("c", 1_000).status()).isEqualTo(OrderStatus.PLACED);
    assertThat(pending())
        .extracting(PendingRefund::reason, PendingRefund::amount)
        .containsExactly(
            tuple(RepaymentReason.UNUSABLE_PAYMENT, Money.of(1)),
            tuple(RepaymentReason.UNUSABLE_PAYMENT, Money.of(999)));

    assertThat(received("other", 1_000).status()).isEqualTo(OrderStatus.PAID);
    sendRefunds();
    assertThat(provider.refunds()).containsExactly("c 1", "c 999");
  }

  @Test
  void chargebackOfAlreadyRefundedPaymentCreatesAmountDue() {
    refused("c", 600);
    received("right", 1_000);
    record(PaymentEvent.refunded("c", "re_1", Money.of(600)));
    assertThat(reversed("dp", 600).toPay()).isEqualTo(Money.of(600));
    assertThat(engine.audit().drifts()).isEmpty();
    cancel();
    assertThat(pendingRefunds()).containsExactly("right 400");
    reinstated("dp", 600);
    assertThat(pendingRefunds()).containsExactly("right 400", "right 600");
  }

  @Test
  void refundedPaymentIsNotRefundedAgainWhenItIsReportedAgain() {
    received("c", 1_000);
    StoredPayments.sentWithoutId(engine, store, refused("second", 1_000));
    received("second", 1_000);
    assertThat(pendingRefunds()).isEmpty();
    cancel();
    assertThat(pendingRefunds()).containsExactly("c 1000");
  }

  @Test
  void paymentIsNoPartOfWhatARefundReturnsToTheCard() {
    order = place(300);
    refused("wrong", 1_000);
    received("c", 700);
    assertThat(refund(800).toBalance()).isEqualTo(Money.of(100));
    cancel();
    assertThat(pendingRefunds()).containsExactlyInAnyOrder("wrong 1000", "c 700");
    assertThat(balance(ada)).isEqualTo(5_000);
  }
}

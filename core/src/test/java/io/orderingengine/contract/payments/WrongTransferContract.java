package io.orderingengine.contract.payments;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.support.AbstractLedgerContract;
import io.orderingengine.contract.support.FakeProvider;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NotReplaceable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.ConflictingPaymentEvent;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a wrong transfer never costs the buyer of an order of 1,000. */
@Tag("storage")
abstract class WrongTransferContract extends AbstractLedgerContract {
  private static final String TRANSFER = "manual-SEPA-7";

  /** Like a card provider, whose 404 for a transfer looks like any other error. */
  private record CardsOnly(FakeProvider cards) implements RefundHandler {
    @Override
    public String refund(RefundRequest request) throws IOException {
      requireCard(request.paymentId());
      return cards.refund(request);
    }

    @Override
    public Optional<List<PaymentEvent>> events(String paymentId) throws IOException {
      requireCard(paymentId);
      return cards.events(paymentId);
    }

    private static void requireCard(String paymentId) throws IOException {
      if (!paymentId.equals("c")) {
        throw FakeProvider.withoutStackTrace(new IOException("404"));
      }
    }
  }

  private void sendCardRefunds() {
    sendRefunds(new CardsOnly(provider));
  }

  private Order correct(long total) {
    return engine.payments().correctPayment(order, TRANSFER, Money.of(total)).orElseThrow();
  }

  @Test
  void cardKeepsPayingBesideAStrangersTransfer() {
    received(TRANSFER, 400);
    received("c", 1_000);
    sendRefunds();
    assertThat(pendingRefunds()).containsExactly(TRANSFER + " 400");

    Order corrected = correct(0);

    assertThat(corrected.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(provider.refunds()).isEmpty();
    assertThat(pendingRefunds()).isEmpty();
  }

  @Test
  void refundReachesTheCardOnlyOnceTheTransferIsKnownToBeWrong() {
    received(TRANSFER, 400);
    received("c", 600);
    refund(300);
    assertThat(pendingRefunds()).containsExactly(TRANSFER + " 300");
    refund(200);

    assertThat(pendingRefunds()).containsExactly(TRANSFER + " 300", TRANSFER + " 100", "c 100");
  }

  @Test
  void refundOfACardIsWithdrawnBeforeThatOfATransfer() {
    received("c", 1_000);
    refund(200);
    received(TRANSFER, 300);

    reversed("dp_1", 200);

    assertThat(pendingRefunds()).containsExactly(TRANSFER + " 300");
  }

  @Test
  void transferThatEqualsTheExcessGoesBack() {
    received(TRANSFER, 300);
    received("manual-own", 1_000);

    assertThat(pendingRefunds()).containsExactly(TRANSFER + " 300");
  }

  @Test
  void storeCreditComesFromTheTransferFirst() {
    received(TRANSFER, 400);
    received("c", 600);
    engine.orders().asStoreCredit().refundGoodwill(order, Money.of(400)).orElseThrow();

    cancel();

    assertThat(pendingRefunds()).containsExactly("c 600");
  }

  @Test
  void cardIsRefundedAfterATransferWasCorrectedToZero() {
    received(TRANSFER, 1_000);
    correct(0);
    received("c", 1_000);
    cancel();

    sendCardRefunds();

    assertThat(provider.refunds()).containsExactly("c 1000");
  }

  @Test
  void maintenanceLeavesTheRefundOfATransferToTheStaff() {
    received(TRANSFER, 1_000);
    long version = cancel().version();
    List<PendingRefund> before = pending();
    clock.advance(Duration.ofMinutes(1));

    assertThat(sendRefunds(new CardsOnly(provider))).isZero();

    assertThat(pending()).isEqualTo(before).allMatch(PendingRefund::awaitsTransfer);
    assertThat(engine.reports().stuckRefunds(PageRequest.oldestFirst(9)).items()).isEmpty();
    clock.advance(Duration.ofHours(1));
    assertThat(engine.reports().stuckRefunds(PageRequest.oldestFirst(9)).items()).isEqualTo(before);
    engine.payments().ifVersion(version).recordManualRefund(before.get(0).id()).orElseThrow();
    assertThat(pending()).isEmpty();
  }

  @Test
  void cardOfAMixedOrderIsRefundedWhileTheTransferWaits() {
    received(TRANSFER, 400);
    received("c", 600);
    cancel();
    PendingRefund transfer =
        pending().stream().filter(PendingRefund::awaitsTransfer).findAny().orElseThrow();

    sendCardRefunds();

    assertThat(provider.refunds()).containsExactly("c 600");
    assertThat(pending()).containsExactly(transfer);
  }

  @Test
  void transferThatWasCorrectedToZeroTakesNoHigherTotal() {
    received(TRANSFER, 700);
    correct(0);

    assertConflict(1_000, 0);
    assertThat(received(TRANSFER, 700).toPay()).isEqualTo(Money.of(1_000));
  }

  @Test
  void transferThatWasCorrectedTooFarTakesNoLowerTotal() {
    received(TRANSFER, 10_000);
    correct(100);

    assertConflict(1_000, 100);
    assertThat(received(TRANSFER, 100).toPay()).isEqualTo(Money.of(900));
  }

  private void assertConflict(long total, long current) {
    PaymentEvent event = PaymentEvent.received(TRANSFER, Money.of(total));
    assertRejected(
        () -> engine.payments().record(order, event),
        new ConflictingPaymentEvent(event, Money.of(current)));
  }

  @Test
  void cartReplacesAnOrderOnceItsTransfersAreCorrectedToZero() {
    Checkout cart = cart(ada, mug, 3).replacing(order);
    received(TRANSFER, 1_000);
    correct(1);
    assertRejected(
        () -> engine.orders().place(cart), new NotReplaceable(order, OrderState.AWAITING_PAYMENT));
    correct(0);

    assertThat(engine.orders().place(cart).orElseThrow().toPay()).isEqualTo(Money.of(1_500));

    assertThat(current().state()).isEqualTo(OrderState.CANCELLED);
    assertThat(engine.orders().account(order).orElseThrow().sales()).isEqualTo(Money.ZERO);
    assertThat(stock(mug)).isEqualTo(9_997);
  }

  @Test
  void cardThatBroughtTheWholePriceKeepsTheOrderPaidDespiteADashboardRefund() {
    received(TRANSFER, 1_000);
    received("c", 1_000);
    correct(500);
    record(PaymentEvent.refunded("c", "re_1", Money.of(100)));

    Order corrected = correct(0);

    assertThat(corrected.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(corrected.toPay()).isEqualTo(Money.ZERO);
  }
}

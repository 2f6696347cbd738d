package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.UnknownPaymentException;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the module in a shop that also has another provider's closer or refund handler. */
final class SecondProviderTest extends StripeFixture {
  private final List<String> refundedByOwnHandler = new ArrayList<>();

  private final RefundHandler walletRefunds =
      request -> {
        if (!request.paymentId().startsWith("wallet-")) {
          throw new UnknownPaymentException(request.paymentId());
        }
        refundedByOwnHandler.add(request.paymentId());
        return "refund-1";
      };

  @Test
  void eachProviderClosesItsOwnPayments() throws Exception {
    PaymentCloser wallets =
        request ->
            CloseResult.paid(List.of(PaymentEvent.received(request.paymentId(), Money.of(1_000))));
    try (TestShop both = TestShop.open(builder -> builder.paymentCloser(wallets))) {
      OrderingEngine own = both.engine();
      OrderId byCard = place(both, 1_000);
      OrderId byWallet = place(both, 1_000);
      assertThat(settings().build(own).createPaymentIntent(byCard)).isPresent();
      own.payments().open(byWallet, "wallet-1").orElseThrow();

      both.clock().advance(Duration.ofMinutes(61));

      assertThat(own.maintenance().runOnce().failures()).isEmpty();
      assertThat(own.orders().find(byWallet).orElseThrow().state())
          .isEqualTo(OrderState.AWAITING_SHIPMENT);
      assertThat(own.orders().find(byCard).orElseThrow().state()).isEqualTo(OrderState.EXPIRED);
      assertThat(intents()).containsExactly("canceled");
    }
  }

  @Test
  void stripeAloneNeedsNoRefundHandler() throws Exception {
    pay();
    engine.orders().cancel(order).orElseThrow();

    assertThat(engine.maintenance().runOnce().sentRefunds()).isOne();
    assertThat(account.all("refund", "id")).hasSize(1);
  }

  @Test
  void refundHandlerOfTheBuilderKeepsItsPayments() throws Exception {
    try (TestShop both = TestShop.open(builder -> builder.refundHandler(walletRefunds))) {
      assertEachProviderRefunds(both, settings().build(both.engine()));
    }
  }

  @Test
  void refundHandlerThatIsSetBeforeKeepsItsPayments() throws Exception {
    try (TestShop both = TestShop.open()) {
      MaintenanceSettings.of(both.engine().maintenance()).refundHandler(walletRefunds);
      assertEachProviderRefunds(both, settings().build(both.engine()));
    }
  }

  @Test
  void refundHandlerThatIsSetAfterwardsLeavesStripeItsPayments() throws Exception {
    MaintenanceSettings.of(engine.maintenance()).refundHandler(walletRefunds);
    assertEachProviderRefunds(shop, stripe);
  }

  @Test
  void ownHandlerOfStripesPaymentsIsNotBypassed() throws Exception {
    String payment = pay();
    MaintenanceSettings.of(engine.maintenance())
        .refundHandler(
            request -> {
              refundedByOwnHandler.add(request.paymentId());
              throw new IOException("no response");
            });
    engine.orders().cancel(order).orElseThrow();

    assertThat(engine.maintenance().runOnce().failures()).hasSize(1);
    runMaintenanceAfter(Duration.ofHours(1));

    assertThat(refundedByOwnHandler).containsExactly(payment);
    assertThat(account.all("refund", "id")).isEmpty();
    assertThat(engine.payments().pendingRefunds(order))
        .extracting(PendingRefund::status)
        .containsExactly(PendingRefund.Status.NEEDS_OPERATOR);
  }

  private void assertEachProviderRefunds(TestShop both, StripePayments cards) throws Exception {
    OrderId byCard = place(both, 1_000);
    String intent = cards.createPaymentIntent(byCard).orElseThrow().getId();
    account.set(intent, "status", "succeeded");
    account.set(intent, "amount_received", 1_000L);
    payAndCancel(both.engine(), byCard, intent);
    payAndCancel(both.engine(), place(both, 1_000), "wallet-1");

    assertThat(both.engine().maintenance().runOnce().sentRefunds()).isEqualTo(2);
    assertThat(refundedByOwnHandler).containsExactly("wallet-1");
    assertThat(account.all("refund", "payment_intent")).containsExactly(intent);
  }

  private static void payAndCancel(OrderingEngine engine, OrderId order, String payment) {
    engine.payments().record(order, PaymentEvent.received(payment, Money.of(1_000))).orElseThrow();
    engine.orders().cancel(order).orElseThrow();
  }
}

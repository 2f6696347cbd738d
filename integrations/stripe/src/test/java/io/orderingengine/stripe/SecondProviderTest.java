package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.payment.CloseResult;
import io.orderingengine.payment.PaymentCloser;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.testing.TestShop;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the module in a shop that has set another provider's closer on the engine's builder. */
final class SecondProviderTest extends StripeFixture {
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
}

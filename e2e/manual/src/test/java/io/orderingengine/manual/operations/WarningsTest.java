package io.orderingengine.manual.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.MaintenanceSettings;
import io.orderingengine.OrderingEngine;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.payment.RefundHandler;
import io.orderingengine.payment.RefundRequest;
import io.orderingengine.testing.OrderingEngineExtension;
import io.orderingengine.testing.TestShop;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows the results that the manual warns of, and that its advice avoids them. */
@ExtendWith(OrderingEngineExtension.class)
final class WarningsTest {

  private final TestShop shop;
  private final OrderingEngine engine;
  private final User ada;
  private final Checkout cart;

  WarningsTest(TestShop shop) {
    this.shop = shop;
    engine = shop.engine();
    ada = shop.user("Ada", 1_000);
    cart = Checkout.by(ada.id()).item(shop.product("Mug", 1, 1_000).id(), 1);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "24, 10"})
  void timeoutIsRetriedOnlyWithinTheKeyLifetime(long hours, int expectedAttempts) {
    var attempts = new AtomicInteger();
    MaintenanceSettings.of(engine.maintenance())
        .refundHandler(
            new RefundHandler() {
              @Override
              public String refund(RefundRequest request) throws IOException {
                attempts.incrementAndGet();
                throw new IOException("timeout");
              }

              @Override
              public Duration keyLifetime() {
                return Duration.ofHours(hours);
              }
            });
    OrderId order = engine.orders().place(cart).orElseThrow().id();
    engine.payments().record(order, PaymentEvent.received("pi_1", Money.of(1))).orElseThrow();
    engine.orders().cancel(order).orElseThrow();
    for (int run = 0; run < 24; run++) {
      engine.maintenance().runOnce();
      shop.clock().advance(Duration.ofHours(1));
    }
    assertThat(attempts).hasValue(expectedAttempts);
    assertThat(engine.payments().pendingRefunds(order))
        .map(PendingRefund::status)
        .containsExactly(PendingRefund.Status.NEEDS_OPERATOR);
  }

  @ParameterizedTest
  @CsvSource({"a@example.com, a@example.com, true", "login-1, login-2, false"})
  void nextOwnerOfAnAddressGetsTheAccountOnlyIfItIsTheExternalId(
      String first, String second, boolean isShared) {
    UserId eve = register("Eve", first);
    engine.users().change(eve, "Eve", "eve@example.com").orElseThrow();
    assertThat(register("Bob", second).equals(eve)).isEqualTo(isShared);
  }

  private UserId register(String name, String externalId) {
    return engine
        .users()
        .register(NewUser.named(name).email("a@example.com").externalId(externalId))
        .orElseThrow()
        .id();
  }
}

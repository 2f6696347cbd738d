package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.orderingengine.OrderingEngine;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.testing.ShopFixtures;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests live keys, with which customers pay real money. */
final class StripeLiveModeTest extends StripeFixture {
  @ParameterizedTest
  @ValueSource(strings = {"sk_live_hidden", "rk_live_hidden"})
  void liveKeyIsRefusedOnDataInMemory(String key) {
    assertThatIllegalStateException()
        .isThrownBy(() -> settings().apiKey(key).build(engine))
        .withMessageContainingAll("in memory", "spring.datasource.url", "sk_test_")
        .withMessageNotContaining("hidden");
  }

  @ParameterizedTest
  @ValueSource(strings = {"sk_live_mock", "rk_live_mock"})
  void liveKeyOnDurableStoreRecordsOnlyLiveEvents(String key) throws Exception {
    var durable =
        new ForwardingStore(InMemoryStore.create()) {
          @Override
          public boolean isInMemory() {
            return false;
          }
        };
    account.apiKey = key;
    try (OrderingEngine live =
        OrderingEngine.builder().manualMaintenance().store(durable).build()) {
      stripe = settings().apiKey(key).build(live);
      ShopFixtures rows = ShopFixtures.over(live);
      Checkout cart =
          Checkout.by(rows.user("Ada", 0).id()).item(rows.product("Mug", 900, 1).id(), 1);
      OrderId id = live.orders().place(cart).orElseThrow().id();
      String page = stripe.checkoutUrl(id, "https://shop.example/thanks").orElseThrow();
      String sandbox = MockStripe.event(SUCCEEDED, account.complete(page, "succeeded"));

      assertThat(send(sandbox)).isEqualTo(200);
      assertThat(live.orders().find(id).orElseThrow().status()).isEqualTo(OrderStatus.PLACED);
      assertThat(send(sandbox.replace("false", "true"))).isEqualTo(200);
      assertThat(live.orders().find(id).orElseThrow().status()).isEqualTo(OrderStatus.PAID);
    }
  }
}

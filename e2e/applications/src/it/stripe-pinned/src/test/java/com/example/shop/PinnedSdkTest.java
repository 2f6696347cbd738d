package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.Stripe;
import com.stripe.model.Event;
import com.stripe.net.ApiResource;
import com.stripe.param.checkout.SessionCreateParams.UiMode;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderState;
import io.orderingengine.stripe.MockStripe;
import io.orderingengine.stripe.StripePayments;
import io.orderingengine.testing.TestShop;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Currency;
import org.junit.jupiter.api.Test;

/** Tests that the documented pin removes both symptoms that {@code SdkVersionTest} shows. */
final class PinnedSdkTest {
  @Test
  void pageShowsThisVersion() throws Exception {
    assertThat(Files.readString(Path.of(System.getProperty("page"))))
        .contains("stripe-java</artifactId>\n  <version>" + Stripe.VERSION + "</version>")
        .contains("strictly '" + Stripe.VERSION + "'");
  }

  @Test
  void objectOfOlderEventIsPresent() {
    String json =
        """
        {"object": "event", "api_version": "2025-12-15.clover",
         "data": {"object": {"object": "invoice", "id": "in_1"}}}
        """;
    Event event = ApiResource.GSON.fromJson(json, Event.class);
    assertThat(event.getDataObjectDeserializer().getObject()).isPresent();
  }

  @Test
  void hostedPagePaysOrder() throws Exception {
    try (var account = new MockStripe();
        var shop = TestShop.open()) {
      StripePayments stripe =
          StripePayments.builder()
              .apiBase(account.url())
              .apiKey(MockStripe.API_KEY)
              .webhookSecret(MockStripe.SECRET)
              .currency(Currency.getInstance("USD"))
              .build(shop.engine());
      var cart = Checkout.by(shop.user("Ada", 0).id()).item(shop.product("Mug", 1_000, 1).id(), 1);
      OrderId order = shop.engine().orders().place(cart, "cart-1").orElseThrow().id();
      String url =
          stripe
              .checkoutUrl(order, "https://shop.example", it -> it.setUiMode(UiMode.HOSTED))
              .orElseThrow();

      String body =
          MockStripe.event("payment_intent.succeeded", account.complete(url, "succeeded"));
      String signature = MockStripe.sign(body, MockStripe.SECRET, Instant.now());
      assertThat(stripe.handleWebhook(new ByteArrayInputStream(body.getBytes(UTF_8)), signature))
          .isEqualTo(200);
      assertThat(shop.engine().orders().find(order).orElseThrow().state())
          .isEqualTo(OrderState.AWAITING_SHIPMENT);
    }
  }
}

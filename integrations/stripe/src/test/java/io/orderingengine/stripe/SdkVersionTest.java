package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import com.stripe.model.Event;
import com.stripe.net.ApiResource;
import com.stripe.param.checkout.SessionCreateParams.UiMode;
import org.junit.jupiter.api.Test;

/** Shows both symptoms that UPGRADING.md names. {@code stripe-pinned} tests the pin. */
final class SdkVersionTest {
  @Test
  void hostedModeIsRenamed() {
    assertThat(UiMode.values())
        .extracting(Enum::name)
        .contains("HOSTED_PAGE")
        .doesNotContain("HOSTED");
  }

  @Test
  void objectOfOlderEventIsEmpty() {
    String json =
        """
        {"object": "event", "api_version": "2025-12-15.clover",
         "data": {"object": {"object": "invoice", "id": "in_1"}}}
        """;
    Event event = ApiResource.GSON.fromJson(json, Event.class);
    assertThat(event.getDataObjectDeserializer().getObject()).isEmpty();
  }
}

package io.orderingengine.spring.console.internal.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.event.Delivery;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.OrderId;
import io.orderingengine.spring.console.fixture.ConsoleFixture;
import io.orderingengine.user.UserId;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests how the events page shows and retries failed deliveries. */
class ConsoleEventsPageTest {
  private final ConsoleFixture shop = new ConsoleFixture();
  private final UserId ada = shop.customer("Ada", 1_000);
  private final ProductOptionId mug = shop.mug(1);
  private final AtomicInteger calls = new AtomicInteger();

  private OrderId buy() {
    return shop.engine.orders().checkout(Checkout.by(ada).item(mug, 1)).orElseThrow().id();
  }

  @Test
  void failuresWithSameCauseAreGroupedAndRetriedTogether() throws Exception {
    shop.deliverEvents(Delivery.to(event -> {}));
    assertThat(shop.text("events")).contains("|None.|").doesNotContain("Retry");
    OrderId first = buy();
    for (int i = 0; i < 4; i++) {
      buy();
    }
    shop.deliverEvents(Delivery.to(event -> failWithTimeout()).attempts(1));
    String page = shop.page("events");
    assertThat(ConsoleFixture.textOf(page))
        .containsPattern("timeout after 500\\d ms\\|Order paid\\|5\\|")
        .containsOnlyOnce("timeout after")
        .contains("|Dead letter|");
    assertThat(shop.text("find?q=" + first))
        .contains("|Event delivery failed|: java.lang.IllegalStateException: timeout after");
    shop.submitForm(page);

    assertThat(shop.text("events")).doesNotContain("Dead letter");
    assertThat(shop.deliverEvents(Delivery.to(event -> {}))).isEqualTo(5);
    assertThat(shop.text("events")).contains("|None.|");
  }

  @Test
  void orderEventsAreShownFirstAmongFailedDeliveries() throws Exception {
    OrderId order = buy();
    shop.deliverEvents(Delivery.to(event -> failWithTimeout()));
    String examples = shop.page("events").split("Examples\"", -1)[1];
    String link = ConsoleFixture.linkOf(examples, "");
    assertThat(link).isEqualTo("find?q=" + order);
    assertThat(shop.page(link)).contains("<h2>Order " + order + "</h2>");
    shop.performAction(ConsoleFixture.linkOf(examples, "Retry delivery"));
    assertThat(shop.text("actions")).contains("|" + order + "|Deliveries to retry: 1|");
  }

  private void failWithTimeout() {
    throw new IllegalStateException("timeout after 500" + calls.getAndIncrement() + " ms");
  }
}

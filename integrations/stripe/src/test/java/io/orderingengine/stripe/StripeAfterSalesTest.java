package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests what Stripe receives after store credit, exchanges and waivers. */
final class StripeAfterSalesTest extends StripeFixture {
  private final ProductOptionId large = shop.product("Large mug", 1_500, 1).id();

  @Test
  void onlyTheUncreditedValueOfAReplacementReturnsToTheCard() throws Exception {
    String payment = pay();
    engine.orders().asStoreCredit().refund(order, Money.of(300)).orElseThrow();
    shipAndExchange();
    deliver(SUCCEEDED, payment);
    runMaintenanceAfter(Duration.ofHours(1));
    assertPaidWithoutRefund();
    assertThat(stripe.createPaymentIntent(order)).isEmpty();

    int requests = account.requests();
    engine.orders().ship(order).orElseThrow();
    runMaintenanceAfter(Duration.ofHours(1));
    assertThat(account.requests()).isEqualTo(requests);

    engine.orders().refundItems(order, List.of(ReturnedItem.toStock(large, 1))).orElseThrow();
    runMaintenanceAfter(Duration.ofHours(1));
    deliver("charge.refunded", payment);
    assertThat(account.all("refund", "amount")).containsExactly(700L);
    assertThat(due()).isZero();
  }

  @Test
  void dashboardRefundIsNotMatchedWithCreditOfTheSameAmount() throws Exception {
    String payment = pay();
    engine.orders().asStoreCredit().refund(order, Money.of(300)).orElseThrow();
    refund(payment, 300, "succeeded");
    deliver("charge.refunded", payment);
    assertThat(current().heldFromProviders()).isEqualTo(Money.of(400));
  }

  @Test
  void checkoutPageIgnoresAnExchangeAndFollowsAWaiver() throws Exception {
    engine.orders().acceptUnpaid(order).orElseThrow();
    String first = url();
    shipAndExchange();
    assertThat(url()).isEqualTo(first);

    engine.orders().waive(order, Money.of(300), "waiver").orElseThrow();
    String payment = account.complete(url(), "succeeded");
    assertThat(account.get(payment, "amount")).isEqualTo(700L);
    assertThat(account.all("checkout.session", "status")).containsExactly("complete", "expired");
    deliver(SUCCEEDED, payment);
    assertPaidWithoutRefund();
    assertThat(due()).isZero();
  }

  private void shipAndExchange() {
    engine.orders().ship(order).orElseThrow();
    ReturnedItem old = ReturnedItem.toStock(current().items().get(0).optionId(), 1);
    engine.orders().exchange(order, old, large, "exchange").orElseThrow();
  }

  private String url() throws Exception {
    return stripe.checkoutUrl(order, "https://shop.example/thanks").orElseThrow();
  }
}

package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NewShipment;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests what Stripe receives after store credit, exchanges and waivers. */
final class StripeAfterSalesTest extends StripeFixture {
  private final ProductOptionId large = shop.product("Large mug", 1_500, 1).id();

  @Test
  void onlyTheUncreditedValueOfAReplacementReturnsToTheCard() throws Exception {
    String payment = pay();
    engine.orders().asStoreCredit().refundGoodwill(order, Money.of(300)).orElseThrow();
    shipAndExchange();
    deliver(SUCCEEDED, payment);
    runMaintenanceAfter(Duration.ofHours(1));
    assertPaidWithoutRefund();
    assertThat(stripe.createPaymentIntent(order)).isEmpty();

    int requests = account.requests();
    engine.orders().ship(order, NewShipment.ofRest(), "replacement").orElseThrow();
    runMaintenanceAfter(Duration.ofHours(1));
    assertThat(account.requests()).isEqualTo(requests);

    engine
        .orders()
        .grantRefund(
            order,
            NewRefund.empty().item(ReturnedItem.toStock(large, 1)),
            UUID.randomUUID().toString())
        .orElseThrow();
    runMaintenanceAfter(Duration.ofHours(1));
    deliver("charge.refunded", payment);
    assertThat(account.all("refund", "amount")).containsExactly(700L);
    assertThat(due()).isZero();
  }

  @Test
  void dashboardRefundIsNotMatchedWithCreditOfTheSameAmount() throws Exception {
    String payment = pay();
    engine.orders().asStoreCredit().refundGoodwill(order, Money.of(300)).orElseThrow();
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
    return url(order);
  }

  private String url(OrderId id) throws Exception {
    return stripe.checkoutUrl(id, "https://shop.example/thanks").orElseThrow();
  }

  @Test
  void debtOfATopUpGetsACheckoutPageThatOutlastsMaintenance() throws Exception {
    UserId bob = shop.user("Bob", 0).id();
    OrderId topUp = engine.balances().placeTopUp(bob, Money.of(5_000), "k").orElseThrow().id();
    String first = account.complete(url(topUp), "succeeded");
    deliver(SUCCEEDED, first);
    engine.balances().withdraw(bob, Money.of(1_580)).orElseThrow();
    dispute(first, "lost", List.of(balanceTransaction(-5_000, "usd")));
    deliver("charge.dispute.closed", first);

    String page = url(topUp);
    runMaintenanceAfter(Duration.ofHours(1));
    assertThat(url(topUp)).isEqualTo(page);
    String second = account.complete(page, "succeeded");
    deliver(SUCCEEDED, second);

    assertThat(account.get(second, "amount")).isEqualTo(1_580L);
    assertThat(engine.balances().find(bob).orElseThrow().amount()).isEqualTo(Money.ZERO);
    assertThat(stripe.checkoutUrl(topUp, "https://shop.example/thanks")).isEmpty();
  }

  @Test
  void refundsAreListedOldestFirst() throws Exception {
    String payment = pay();
    String older = refund(payment, 600, "succeeded");
    String newer = refund(payment, 100, "succeeded");

    assertThat(stripe.events(payment).orElseThrow()).map(PaymentEvent::id).endsWith(older, newer);
  }
}

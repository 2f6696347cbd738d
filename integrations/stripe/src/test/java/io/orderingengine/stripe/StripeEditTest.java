package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.NewEdit;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the payment of an edit's difference. */
final class StripeEditTest extends StripeFixture {
  private String page() throws Exception {
    return stripe.checkoutUrl(order, "https://shop.example/thanks").orElseThrow();
  }

  @BeforeEach
  void payAndEdit() throws Exception {
    deliver(SUCCEEDED, account.complete(page(), "succeeded"));
    engine.orders().edit(order, NewEdit.empty().addFee(Money.of(300)), "express").orElseThrow();
  }

  @Test
  void secondPageAsksForTheDifferenceAndEachPaymentGetsItsRefund() throws Exception {
    deliver(SUCCEEDED, account.complete(page(), "succeeded"));

    assertPaidWithoutRefund();
    assertThat(current().paymentAmount()).isEqualTo(Money.of(1_300));
    engine.orders().cancel(order).orElseThrow();
    shop.runMaintenance();
    shop.runMaintenance();
    assertThat(account.all("refund", "amount")).containsExactlyInAnyOrder(1_000L, 300L);
  }

  @Test
  void deadlineClosesThePageAndKeepsTheOrder() throws Exception {
    page();

    passDeadline();

    assertThat(account.all("checkout.session", "status")).containsExactly("expired", "complete");
    assertPaidWithoutRefund();
    assertThat(current().paymentAmount()).isEqualTo(Money.of(1_000));
  }

  @Test
  void paymentWhoseWebhookIsLostAppliesTheEditAtTheDeadline() throws Exception {
    account.complete(page(), "succeeded");

    passDeadline();

    assertPaidWithoutRefund();
    assertThat(current().paymentAmount()).isEqualTo(Money.of(1_300));
  }
}

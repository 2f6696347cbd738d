package io.orderingengine.stripe;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.order.OrderState;
import io.orderingengine.value.Money;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows the advice of docs/integrations/stripe.md for an amount below Stripe's minimum, while a
 * page for the earlier amount is open.
 */
final class MinimumAmountAdviceTest extends StripeFixture {
  private static final String THANKS = "https://shop.example/thanks";
  private String page = "";

  @BeforeEach
  void leaveThirtyCentsDue() throws Exception {
    page = stripe.checkoutUrl(order, THANKS).orElseThrow();
    engine.orders().payFromBalance(order, Money.of(970)).orElseThrow();
  }

  private void waive() {
    Money due = engine.orders().acceptUnpaid(order).orElseThrow().toPay();
    if (due.isPositive()) {
      engine.orders().refundGoodwill(order, due).orElseThrow();
    }
  }

  private long balance() {
    return engine.balances().find(current().userId()).orElseThrow().amount().amount();
  }

  @Test
  void pageIsClosedAndOrderShips() throws Exception {
    waive();
    waive();
    assertThat(stripe.checkoutUrl(order, THANKS)).isEmpty();
    shop.runMaintenance();
    assertThat(account.all("checkout.session", "status")).containsExactly("expired");
    passDeadline();
    assertPaidWithoutRefund();
    assertThat(engine.orders().ship(order).orElseThrow().state()).isEqualTo(OrderState.SHIPPED);
    assertThat(balance()).isEqualTo(4_030);
  }

  @Test
  void cancellationReturnsOnlyThePoints() {
    waive();
    engine.orders().cancel(order).orElseThrow();
    passDeadline();
    assertThat(balance()).isEqualTo(5_000);
    assertThat(engine.payments().openPayments(order)).isEmpty();
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void excessIsRefundedIfCustomerPaysTheOldPage(boolean isWaivedFirst) throws Exception {
    if (isWaivedFirst) {
      waive();
    }
    deliver(SUCCEEDED, account.complete(page, "succeeded"));
    waive();
    passDeadline();
    assertThat(account.all("refund", "amount")).containsExactly(isWaivedFirst ? 1_000L : 970L);
    assertThat(engine.orders().ship(order).orElseThrow().state()).isEqualTo(OrderState.SHIPPED);
    assertThat(engine.payments().openPayments(order)).isEmpty();
    assertThat(balance()).isEqualTo(4_030);
  }
}

package io.orderingengine.contract.payments;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PaymentOfAnotherOrder;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests orders that are paid through a payment provider instead of from the balance. */
abstract class ProviderPaymentsContract extends StoreContract {
  private static final String CARD = "card-1";

  private OrderId placed(UserId user, ProductOptionId option, long quantity) {
    return engine.orders().place(cart(user, option, quantity)).orElseThrow().id();
  }

  @Test
  void providerPaymentPaysOrderWithoutChangingBalance() {
    UserId ada = user(5);
    OrderId order = placed(ada, option(10, 5), 1);
    clock.advance(Duration.ofMinutes(5));
    Order paid = receive(engine, order, CARD, 10);
    reopen();
    assertThat(engine.orders().find(order)).contains(paid);
    assertThat(engine.orders().findByPaymentReference(CARD)).contains(paid);
    assertThat(engine.orders().findByPaymentReference("another")).isEmpty();
    assertThat(paid.status()).isEqualTo(OrderStatus.PAID);
    assertThat(paid.payment().status()).isEqualTo(PaymentStatus.PAID);
    assertThat(paid.payment().reference()).isEqualTo(CARD);
    assertThat(paid.payment().paidAt()).isEqualTo(START.plus(Duration.ofMinutes(5)));
    assertThat(balance(ada)).isEqualTo(5);
  }

  /** Payment providers may send the same webhook more than once. */
  @Test
  void paymentIsAppliedOnceAndToOnlyOneOrder() {
    UserId ada = user(0);
    ProductOptionId red = option(10, 5);
    OrderId order = placed(ada, red, 1);
    OrderId other = placed(ada, red, 1);
    Order paid = receive(engine, order, CARD, 10);
    reopen();
    clock.advance(Duration.ofDays(1_000));
    assertThat(purgeKeys(Duration.ofDays(1))).as("references forgotten").isZero();
    assertThat(receive(engine, order, CARD, 10)).isEqualTo(paid);
    assertRejected(
        () -> engine.payments().record(other, PaymentEvent.received(CARD, Money.of(10))),
        new PaymentOfAnotherOrder(CARD, order));
    Order cancelled = engine.orders().cancel(order).orElseThrow();
    assertThat(receive(engine, order, CARD, 10)).isEqualTo(cancelled);
  }

  @Test
  void latePaymentIsAcceptedIfExpiryTaskHasNotRunYet() {
    OrderId late = placed(user(0), option(10, 5), 1);
    clock.advance(UNPAID_FOR.multipliedBy(2));
    receive(engine, late, CARD, 10);
    assertThat(expire(engine)).isZero();
  }

  @Test
  void refundsGoToTheProviderAndNotToTheBalance() {
    UserId ada = user(5);
    ProductOptionId red = option(10, 5);
    OrderId order = placed(ada, red, 3);
    receive(engine, order, CARD, 30);
    Refund refund =
        engine
            .orders()
            .grantRefund(order, NewRefund.empty().item(ReturnedItem.toStock(red, 1)), newKey())
            .orElseThrow();
    assertThat(refund.amount()).isEqualTo(Money.of(10));
    assertThat(refund.reference()).isEqualTo(CARD);
    Order cancelled = engine.orders().cancel(order).orElseThrow();
    assertThat(cancelled.payment().status()).isEqualTo(PaymentStatus.REFUNDED);
    assertThat(engine.payments().pendingRefunds(order))
        .extracting(PendingRefund::amount)
        .containsExactly(Money.of(10), Money.of(20));
    assertThat(balance(ada)).isEqualTo(5);
    assertThat(stock(red)).isEqualTo(5);
  }
}

package io.orderingengine.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.WrongPaymentAmount;
import io.orderingengine.user.UserId;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the deprecated {@code confirmPayment} and {@code toReturn()} with refund tracking disabled.
 */
abstract class DeprecatedConfirmationsContract extends StoreContract {
  private static final String CARD = "card-1";

  private OrderId placed(UserId user, ProductOptionId option, long quantity) {
    return engine.orders().place(cart(user, option, quantity)).orElseThrow().id();
  }

  /** Payment providers may send the same webhook more than once. */
  @Test
  void paymentReferenceCanBeUsedOnlyOnce() {
    UserId ada = user(0);
    ProductOptionId red = option(10, 5);
    OrderId order = placed(ada, red, 1);
    OrderId other = placed(ada, red, 1);
    Order paid = engine.orders().confirmPayment(order, CARD).orElseThrow();
    reopen();
    clock.advance(Duration.ofDays(1_000));
    assertThat(engine.forgetKeys(Duration.ofDays(1), 9)).as("references forgotten").isZero();
    assertThat(engine.orders().confirmPayment(order, CARD).orElseThrow()).isEqualTo(paid);
    assertRejected(() -> engine.orders().confirmPayment(other, CARD), new KeyReused(CARD));
    Order cancelled = engine.orders().cancel(order).orElseThrow();
    assertThat(engine.orders().confirmPayment(order, CARD).orElseThrow()).isEqualTo(cancelled);
  }

  @Test
  void rejectionOfLatePaymentContainsAmountToRefund() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId unknown = OrderId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.orders().confirmPayment(unknown, CARD), new OrderNotFound(unknown));
    OrderId paid = placed(ada, red, 2);
    engine.orders().pay(paid).orElseThrow();
    assertThat(engine.orders().confirmPayment(paid, CARD).rejection())
        .contains(new NotPayable(paid, OrderStatus.PAID, Money.of(20)));
    OrderId late = placed(ada, red, 1);
    clock.advance(UNPAID_FOR);
    assertThat(engine.orders().expireUnpaid(10)).isEqualTo(1);
    NotPayable rejection = new NotPayable(late, OrderStatus.CANCELLED, Money.of(10));
    assertThat(engine.orders().confirmPayment(late, "card-2").rejection()).contains(rejection);
    assertRejected(() -> engine.orders().confirmPayment(late, "card-2"), rejection);
    assertThat(rejection.message()).endsWith("The 10 that was paid must go back to the payer.");
  }

  /**
   * Partial amounts must be rejected, because some providers collect a payment in parts and report
   * the running total after each part.
   */
  @Test
  void confirmationRequiresExactAmountDue() {
    OrderId order = placed(user(5), option(10, 5), 2);
    Money due = Money.of(20);
    for (Money wrong : List.of(Money.ZERO, Money.of(19), Money.of(21))) {
      assertRejected(
          () -> engine.orders().confirmPayment(order, CARD, wrong),
          new WrongPaymentAmount(order, due, wrong));
    }
    Order paid = engine.orders().confirmPayment(order, CARD, due).orElseThrow();
    assertThat(paid.status()).isEqualTo(OrderStatus.PAID);
    assertThat(engine.orders().confirmPayment(order, CARD, Money.of(19)).orElseThrow())
        .as("the same payment again")
        .isEqualTo(paid);
    assertThat(engine.orders().confirmPayment(order, "card-2", Money.of(7)).rejection())
        .contains(new NotPayable(order, OrderStatus.PAID, Money.of(7)));
  }

  @Test
  void cancellationReturnsAmountThatApplicationMustRefund() {
    UserId ada = user(5);
    ProductOptionId red = option(10, 5);
    OrderId order = placed(ada, red, 3);
    Order paid = engine.orders().confirmPayment(order, CARD).orElseThrow();
    Refund refund =
        engine.orders().refundItems(order, List.of(ReturnedItem.toStock(red, 1))).orElseThrow();
    assertThat(refund.amount()).isEqualTo(Money.of(10));
    assertThat(refund.reference()).isEqualTo(CARD);
    Order cancelled = engine.orders().cancel(order).orElseThrow();
    assertThat(cancelled.payment().status()).isEqualTo(PaymentStatus.REFUNDED);
    assertThat(cancelled.toReturn()).isEqualTo(Money.of(20));
    assertThat(paid.toReturn()).isEqualTo(Money.ZERO);
    assertThat(balance(ada)).isEqualTo(5);
    assertThat(stock(red)).isEqualTo(5);
  }

  /** A late card payment must be refunded even if the caller does not pass its amount. */
  @Test
  void latePaymentMustBeRefundedIfAcceptedOrderWasCancelled() {
    OrderId order = placed(user(0), option(10, 5), 2);
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().cancel(order).orElseThrow();
    assertThat(engine.orders().confirmPayment(order, "card 1").rejection())
        .contains(new NotPayable(order, OrderStatus.CANCELLED, Money.of(20)));
  }

  @Test
  void storeCreditLeavesNothingToReturn() {
    UserId buyer = user(0);
    OrderId id = engine.orders().place(cart(buyer, option(1_000, 1), 1)).orElseThrow().id();
    engine.orders().confirmPayment(id, "credited").orElseThrow();
    Orders asCredit = engine.orders().asStoreCredit();

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(asCredit.refund(id, Money.of(300), "part").orElseThrow().toReturn())
          .isEqualTo(Money.ZERO);
      assertThat(asCredit.cancel(id, "rest").orElseThrow().toReturn()).isEqualTo(Money.ZERO);
    }

    assertThat(engine.orders().find(id).orElseThrow().toReturn()).isEqualTo(Money.ZERO);
    assertThat(balance(buyer)).isEqualTo(1_000);
  }

  @Test
  void storeCreditDoesNotHideWhatAnotherOrderOfThePageMustReturn() {
    OrderId credited = placed(user(0), option(1_000, 1), 1);
    OrderId refunded = placed(user(0), option(700, 1), 1);
    engine.orders().confirmPayment(credited, "credited").orElseThrow();
    engine.orders().confirmPayment(refunded, "refunded").orElseThrow();
    engine.orders().asStoreCredit().cancel(credited).orElseThrow();
    engine.orders().cancel(refunded).orElseThrow();

    assertThat(engine.orders().page(OrderQuery.all(), PageRequest.oldestFirst(9)).items())
        .extracting(Order::id, Order::toReturn)
        .containsExactlyInAnyOrder(tuple(credited, Money.ZERO), tuple(refunded, Money.of(700)));
  }

  @Test
  void cancellationAfterStoreCreditReturnsOnlyTheRest() {
    OrderId id = engine.orders().place(cart(user(0), option(1_000, 1), 1)).orElseThrow().id();
    engine.orders().confirmPayment(id, "credited").orElseThrow();
    engine.orders().asStoreCredit().refund(id, Money.of(300)).orElseThrow();

    assertThat(engine.orders().cancel(id).orElseThrow().toReturn()).isEqualTo(Money.of(700));
    assertThat(engine.orders().find(id).orElseThrow().toReturn()).isEqualTo(Money.of(700));
  }
}

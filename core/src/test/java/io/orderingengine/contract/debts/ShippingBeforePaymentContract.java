package io.orderingengine.contract.debts;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.event.EventType;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Orders;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.payment.PaymentEvent;
import io.orderingengine.payment.PendingRefund;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests orders that are shipped before payment, payments from the balance after an order is placed,
 * and returns that are only partly refunded.
 */
abstract class ShippingBeforePaymentContract extends StoreContract {
  private Order find(OrderId order) {
    return engine.orders().find(order).orElseThrow();
  }

  private OrderId placed(UserId user, ProductOptionId option, long units) {
    return engine.orders().place(cart(user, option, units)).orElseThrow().id();
  }

  private List<Long> history(UserId user) {
    return engine.balances().history(user, PageRequest.oldestFirst(9)).items().stream()
        .map(BalanceEntry::amount)
        .map(Money::amount)
        .toList();
  }

  @Test
  void acceptedOrderCanBeShippedUnpaidAndDoesNotExpire() {
    UserId ada = user(0);
    OrderId order = placed(ada, option(10, 5), 2);
    Order accepted = engine.orders().acceptUnpaid(order).orElseThrow();
    reopen();
    assertThat(find(order)).isEqualTo(accepted);
    assertThat(accepted.expiresAt()).isNull();
    assertThat(accepted.state()).isEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(accepted.status()).isEqualTo(OrderStatus.PLACED);
    assertThat(engine.orders().acceptUnpaid(order).orElseThrow()).isEqualTo(accepted);

    clock.advance(Duration.ofDays(30));
    assertThat(expire(engine)).as("expired orders").isZero();
    Order shipped = engine.orders().ship(order).orElseThrow();
    assertThat(shipped.state()).isNotEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(shipped.status()).isEqualTo(OrderStatus.PLACED);
    Order paid = receive(engine, order, "cash 1", 20);
    assertThat(paid.status()).isEqualTo(OrderStatus.PAID);
    assertThat(StoreInvariants.rows(store.queries(), Table.EVENTS))
        .filteredOn(event -> event.subjectId() == order.value())
        .extracting(EventRow::type)
        .containsExactlyInAnyOrder(
            EventType.ORDER_PLACED,
            EventType.ORDER_ACCEPTED,
            EventType.ORDER_SHIPPED,
            EventType.ORDER_PAID);
  }

  @Test
  void returningUnpaidOrderRestoresStockBalanceAndCoupon() {
    UserId ada = user(5);
    ProductOptionId red = option(10, 5);
    IssuedCouponId coupon = issued(ada, 3);
    OrderId order =
        engine
            .orders()
            .place(cart(ada, red, 2).coupon(coupon).fromBalance(Money.of(5)))
            .orElseThrow()
            .id();
    engine.orders().acceptUnpaid(order).orElseThrow();
    engine.orders().ship(order).orElseThrow();
    assertRejected(() -> engine.orders().cancel(order), new AlreadyShipped(order, START));
    assertRejected(
        () -> engine.orders().forUser(ada).cancel(order), new AlreadyShipped(order, START));

    engine.orders().returnUnpaid(order).orElseThrow();
    assertThat(stock(red)).isEqualTo(5);
    assertThat(balance(ada)).isEqualTo(5);
    assertThat(engine.coupons().findIssued(coupon).orElseThrow().status())
        .isEqualTo(IssuedCouponStatus.ISSUED);
    assertRejected(
        () -> engine.orders().acceptUnpaid(order), new NotPayable(order, OrderStatus.CANCELLED));
    OrderId unknown = OrderId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.orders().acceptUnpaid(unknown), new OrderNotFound(unknown));
  }

  @Test
  void acceptingAlreadyPaidOrderHasNoEffect() {
    UserId ada = user(100);
    Order paid = engine.orders().checkout(cart(ada, option(10, 5), 1)).orElseThrow();
    assertThat(engine.orders().acceptUnpaid(paid.id()).orElseThrow()).isEqualTo(paid);
  }

  @Test
  void balancePaymentCanChangeUntilOrderIsPaid() {
    UserId ada = user(15);
    OrderId order = placed(ada, option(10, 5), 2);
    Orders orders = engine.orders();
    assertThat(orders.payFromBalance(order, Money.of(12)).orElseThrow().toPay())
        .isEqualTo(Money.of(8));
    Order chosen = orders.forUser(ada).payFromBalance(order, Money.of(7)).orElseThrow();
    reopen();
    assertThat(find(order)).isEqualTo(chosen);
    assertThat(chosen.toPay()).isEqualTo(Money.of(13));
    assertThat(chosen.balanceAmount()).isEqualTo(Money.of(7));
    assertThat(engine.orders().payFromBalance(order, Money.of(7)).orElseThrow()).isEqualTo(chosen);
    assertThat(history(ada)).containsExactly(15L, -12L, 5L);
    assertRejected(
        () -> engine.orders().payFromBalance(order, Money.of(99)),
        new InsufficientBalance(ada, Money.of(13), Money.of(8)));

    receive(engine, order, "card 1", 13);
    engine.orders().cancel(order).orElseThrow();
    assertThat(engine.payments().pendingRefunds(order))
        .extracting(PendingRefund::amount)
        .containsExactly(Money.of(13));
    assertThat(balance(ada)).isEqualTo(15);
    assertRejected(
        () -> engine.orders().payFromBalance(order, Money.ZERO),
        new NotPayable(order, OrderStatus.CANCELLED));
  }

  @Test
  void balanceCanPayWholeOrder() {
    UserId ada = user(50);
    OrderId order = placed(ada, option(10, 5), 2);
    engine.orders().payFromBalance(order, Money.of(3)).orElseThrow();
    Order paid = engine.orders().payFromBalance(order, Money.of(99)).orElseThrow();
    assertThat(engine.orders().payFromBalance(order, Money.of(99)).orElseThrow())
        .as("a repetition")
        .isEqualTo(paid);
    assertRejected(
        () -> engine.orders().payFromBalance(order, Money.of(19)),
        new NotPayable(order, OrderStatus.PAID));
    assertThat(paid.status()).isEqualTo(OrderStatus.PAID);
    assertThat(paid.balanceAmount()).isEqualTo(Money.of(20));
    assertThat(balance(ada)).isEqualTo(30);
    assertThat(history(ada)).containsExactly(50L, -3L, -17L);
  }

  /** The card payment is kept, and the balance pays only the remainder. */
  @Test
  void balancePaysRemainderAfterPartialCardPayment() {
    UserId ada = user(50);
    OrderId order = placed(ada, option(10, 5), 2);
    receive(engine, order, "card 1", 12);
    Order paid = engine.orders().payFromBalance(order, Money.of(20)).orElseThrow();
    assertThat(paid.status()).isEqualTo(OrderStatus.PAID);
    assertThat(paid.balanceAmount()).isEqualTo(Money.of(8));
    assertThat(paid.toPay()).isEqualTo(Money.ZERO);
    assertThat(engine.payments().pendingRefunds(order)).isEmpty();
    engine.orders().cancel(order).orElseThrow();
    assertThat(engine.payments().pendingRefunds(order))
        .extracting(PendingRefund::amount)
        .containsExactly(Money.of(12));
    assertThat(balance(ada)).isEqualTo(50);
  }

  /**
   * The card payment is both refunded and charged back, so the shop loses the amount twice. The
   * balance must still pay no more than the order's price.
   */
  @Test
  void balancePaymentIsCappedAtOrderPrice() {
    UserId ada = user(500);
    OrderId order = placed(ada, option(100, 5), 1);
    receive(engine, order, "card 1", 60);
    engine
        .payments()
        .record(order, PaymentEvent.refunded("card 1", "by hand", Money.of(60)))
        .orElseThrow();
    engine
        .payments()
        .record(order, PaymentEvent.reversed("card 1", "dispute", Money.of(60)))
        .orElseThrow();
    engine.orders().payFromBalance(order, Money.of(200)).orElseThrow();
    assertThat(balance(ada)).isEqualTo(400);
  }

  /** The refund of the first card payment fails, so that payment counts towards the order again. */
  @Test
  void orderBecomesPaidWhenRefundOfEarlierPaymentFails() {
    OrderId order = placed(user(0), option(100, 5), 1);
    receive(engine, order, "card 1", 60);
    engine
        .payments()
        .record(order, PaymentEvent.refunded("card 1", "by hand", Money.of(60)))
        .orElseThrow();
    receive(engine, order, "card 2", 40);
    assertThat(find(order).toPay()).isEqualTo(Money.of(60));
    engine
        .payments()
        .record(order, PaymentEvent.refundFailed("card 1", "by hand", Money.of(60)))
        .orElseThrow();
    assertThat(find(order).status()).isEqualTo(OrderStatus.PAID);
    assertThat(find(order).toPay()).isEqualTo(Money.ZERO);
  }

  /** A fully refunded order no longer awaits shipping, but the shop can still ship it as a gift. */
  @Test
  void fullyRefundedOrderNoLongerAwaitsShipping() {
    UserId ada = user(100);
    OrderId order = engine.orders().checkout(cart(ada, option(10, 5), 2)).orElseThrow().id();
    engine.orders().refundGoodwill(order, Money.of(19)).orElseThrow();
    assertThat(find(order).state())
        .as("after a part went back")
        .isEqualTo(OrderState.AWAITING_SHIPMENT);
    engine.orders().refundGoodwill(order, Money.of(1)).orElseThrow();
    assertThat(find(order).state())
        .as("after all went back")
        .isNotEqualTo(OrderState.AWAITING_SHIPMENT);
    assertThat(engine.orders().ship(order).orElseThrow().shippedAt()).isEqualTo(START);
  }

  @Test
  void shopCanKeepPartOfItemRefund() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId order = engine.orders().checkout(cart(ada, red, 4)).orElseThrow().id();
    ReturnedItem one = ReturnedItem.toStock(red, 1);
    assertThat(refund(order, one.keep(Money.of(3)))).isEqualTo(7);
    assertThat(refund(order, one)).as("the next unit").isEqualTo(10);
    assertThat(refund(order, one.keep(Money.of(11)))).as("more than it cost").isZero();
    assertThat(engine.orders().refundGoodwill(order, Money.of(5)).orElseThrow().amount())
        .as("a part of what was kept")
        .isEqualTo(Money.of(5));
    assertThat(refund(order, one)).as("the last unit").isEqualTo(10);
    reopen();
    Order returned = find(order);
    assertThat(returned.refundedAmount()).isEqualTo(Money.of(32));
    assertThat(returned.otherRefunds()).isEqualTo(Money.of(-8));
    assertThat(balance(ada)).isEqualTo(92);
    assertThat(stock(red)).isEqualTo(5);
  }

  private long refund(OrderId order, ReturnedItem item) {
    return engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(item), newKey())
        .orElseThrow()
        .amount()
        .amount();
  }

  /**
   * The order costs 100, and 20 is refunded as goodwill. The shop keeps 5 of the first unit's price
   * of 50. The second unit's refund is reduced by the goodwill refund, and does not include the 5
   * that the shop kept.
   */
  @Test
  void shopCanKeepPartOfItemRefundAfterGoodwillRefund() {
    UserId ada = user(100);
    ProductOptionId red = option(50, 5);
    OrderId order = engine.orders().checkout(cart(ada, red, 2)).orElseThrow().id();
    engine.orders().refundGoodwill(order, Money.of(20)).orElseThrow();
    assertThat(refund(order, ReturnedItem.toStock(red, 1).keep(Money.of(5)))).isEqualTo(45);
    assertThat(refund(order, ReturnedItem.toStock(red, 1))).isEqualTo(30);
    assertThat(find(order).refundedAmount()).isEqualTo(Money.of(95));
    assertThat(engine.orders().refundGoodwill(order, Money.of(5)).orElseThrow().amount())
        .isEqualTo(Money.of(5));
    assertThat(balance(ada)).isEqualTo(100);
  }
}

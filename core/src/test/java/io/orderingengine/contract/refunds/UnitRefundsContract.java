package io.orderingengine.contract.refunds;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.support.ConcurrentCallers;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotRefundable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderNotFound;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.Refund;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.user.UserId;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests refunds of individual units with {@code refundItems}. */
abstract class UnitRefundsContract extends StoreContract {
  private static List<ReturnedItem> one(ProductOptionId option) {
    return List.of(ReturnedItem.toStock(option, 1));
  }

  private Order find(OrderId order) {
    return engine.orders().find(order).orElseThrow();
  }

  @Test
  void itemsAreRefundedAtTheirDiscountedPrice() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    IssuedCouponId coupon = issued(ada, 10);
    OrderId order = engine.orders().checkout(cart(ada, red, 3).coupon(coupon)).orElseThrow().id();
    Refund first =
        engine
            .orders()
            .grantRefund(order, NewRefund.empty().items(one(red)), newKey())
            .orElseThrow();
    assertThat(first.amount()).isEqualTo(Money.of(7));
    assertThat(first.reference()).isNull();
    assertThat(first.createdAt()).isEqualTo(START);
    reopen();
    Order partly = find(order);
    assertThat(partly.status()).isEqualTo(OrderStatus.PAID);
    assertThat(partly.payment().status()).isEqualTo(PaymentStatus.PARTLY_REFUNDED);
    assertThat(partly.refundedAmount()).isEqualTo(Money.of(7));
    assertThat(partly.version()).isEqualTo(2);
    assertThat(partly.items()).extracting(OrderItem::refunded).containsExactly(1L);
    assertThat(balance(ada)).isEqualTo(87);
    assertThat(stock(red)).isEqualTo(3);
    BalanceEntry entry = engine.balances().history(ada, PageRequest.newestFirst(1)).items().get(0);
    assertThat(entry.type()).isEqualTo(BalanceEntryType.REFUND);
    assertThat(entry.amount()).isEqualTo(Money.of(7));

    List<ReturnedItem> rest = List.of(ReturnedItem.toStock(red, 1), ReturnedItem.discarded(red, 1));
    assertThat(
            engine
                .orders()
                .grantRefund(order, NewRefund.empty().items(rest), newKey())
                .orElseThrow()
                .amount())
        .isEqualTo(Money.of(13));
    Order wholly = find(order);
    assertThat(wholly.payment().status()).isEqualTo(PaymentStatus.REFUNDED);
    assertThat(wholly.refundedAmount()).isEqualTo(wholly.paymentAmount());
    assertThat(balance(ada)).isEqualTo(100);
    assertThat(stock(red)).isEqualTo(4);
    assertThat(engine.coupons().findIssued(coupon).orElseThrow().status())
        .isEqualTo(IssuedCouponStatus.USED);
  }

  @Test
  void onlyRemainderIsRefundedWhenCancellingAfterPartialRefund() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    ProductOptionId blue = option(1, 5);
    IssuedCouponId coupon = issued(ada, 4);
    OrderId order =
        engine.orders().checkout(cart(ada, red, 3).item(blue, 2).coupon(coupon)).orElseThrow().id();
    engine
        .orders()
        .grantRefund(order, NewRefund.empty().item(ReturnedItem.discarded(red, 2)), newKey())
        .orElseThrow();
    Order cancelled = engine.orders().cancel(order).orElseThrow();
    reopen();
    assertThat(find(order)).isEqualTo(cancelled);
    assertThat(cancelled.payment().status()).isEqualTo(PaymentStatus.REFUNDED);
    assertThat(balance(ada)).isEqualTo(100);
    assertThat(stock(red)).isEqualTo(3);
    assertThat(stock(blue)).isEqualTo(5);
    assertThat(engine.coupons().findIssued(coupon).orElseThrow().status())
        .isEqualTo(IssuedCouponStatus.ISSUED);
  }

  @Test
  void refundIsRejectedIfOrderIsUnknownStatusIsWrongOrQuantityIsTooHigh() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    ProductOptionId blue = option(10, 5);
    OrderId unknown = OrderId.of(Long.MAX_VALUE);
    assertRejected(
        () -> engine.orders().grantRefund(unknown, NewRefund.empty().items(one(red)), newKey()),
        new OrderNotFound(unknown));
    OrderId placed = engine.orders().place(cart(ada, red, 1)).orElseThrow().id();
    assertRejected(
        () -> engine.orders().grantRefund(placed, NewRefund.empty().items(one(red)), newKey()),
        new NotRefundable(placed, OrderStatus.PLACED));
    OrderId paid = engine.orders().checkout(cart(ada, red, 2)).orElseThrow().id();
    assertRejected(
        () -> engine.orders().grantRefund(paid, NewRefund.empty().items(one(blue)), newKey()),
        new TooManyReturned(paid, blue, 1, 0));
    engine.orders().grantRefund(paid, NewRefund.empty().items(one(red)), newKey()).orElseThrow();
    assertRejected(
        () ->
            engine
                .orders()
                .grantRefund(
                    paid, NewRefund.empty().item(ReturnedItem.discarded(red, 2)), newKey()),
        new TooManyReturned(paid, red, 2, 1));
    engine.orders().cancel(paid).orElseThrow();
    assertRejected(
        () -> engine.orders().grantRefund(paid, NewRefund.empty().items(one(red)), newKey()),
        new NotRefundable(paid, OrderStatus.CANCELLED));
  }

  @Test
  void refundIsRejectedIfBalanceWouldOverflow() {
    UserId ada = user(Long.MAX_VALUE);
    ProductOptionId red = option(10, 5);
    OrderId order = engine.orders().checkout(cart(ada, red, 1)).orElseThrow().id();
    engine.balances().topUp(ada, Money.of(1)).orElseThrow();
    assertRejected(
        () -> engine.orders().grantRefund(order, NewRefund.empty().items(one(red)), newKey()),
        new AmountOutOfRange("balance", Money.of(10)));
  }

  @Test
  void refundIsAppliedOncePerIdempotencyKey() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId order = engine.orders().checkout(cart(ada, red, 3)).orElseThrow().id();
    Refund refund =
        engine
            .orders()
            .grantRefund(order, NewRefund.empty().items(one(red)), "rma-1")
            .orElseThrow();
    engine.orders().grantRefund(order, NewRefund.empty().items(one(red)), newKey()).orElseThrow();
    reopen();
    assertThat(
            engine
                .orders()
                .grantRefund(order, NewRefund.empty().items(one(red)), "rma-1")
                .orElseThrow())
        .isEqualTo(refund);
    assertRejected(
        () ->
            engine
                .orders()
                .grantRefund(
                    order, NewRefund.empty().item(ReturnedItem.discarded(red, 1)), "rma-1"),
        new KeyReused("rma-1"));
    assertThat(balance(ada)).isEqualTo(90);
  }

  /** Ten callers each try to refund one of the order's five units. */
  @Test
  void eachUnitIsRefundedOnceByConcurrentCallers() {
    UserId ada = user(1_000);
    ProductOptionId red = option(10, 5);
    OrderId order = engine.orders().checkout(cart(ada, red, 5)).orElseThrow().id();
    List<Boolean> accepted =
        ConcurrentCallers.run(
            10,
            i ->
                engine
                    .orders()
                    .grantRefund(order, NewRefund.empty().items(one(red)), newKey())
                    .isAccepted());
    assertThat(accepted).filteredOn(yes -> yes).hasSize(5);
    assertThat(balance(ada)).isEqualTo(1_000);
    assertThat(stock(red)).isEqualTo(5);
  }

  @Test
  void orderIsRefundedExactlyOnceWhenCancellationRacesWithItemRefunds() {
    UserId ada = user(1_000);
    ProductOptionId red = option(10, 5);
    OrderId order = engine.orders().checkout(cart(ada, red, 5)).orElseThrow().id();
    List<Boolean> accepted =
        ConcurrentCallers.run(
            11,
            i ->
                i == 5
                    ? engine.orders().cancel(order).isAccepted()
                    : engine
                        .orders()
                        .grantRefund(order, NewRefund.empty().items(one(red)), newKey())
                        .isAccepted());
    assertThat(accepted.get(5)).isTrue();
    assertThat(balance(ada)).isEqualTo(1_000);
    assertThat(stock(red)).isEqualTo(5);
  }
}

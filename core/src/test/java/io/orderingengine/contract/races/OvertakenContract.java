package io.orderingengine.contract.races;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.CustomerLimitReached;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NewProductOption;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockChanged;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.AlreadyShipped;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.NotPayable;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderState;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.order.TooManyReturned;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests commands whose rows are changed by another command between read and commit. The slower
 * command must fail its optimistic check and run again, as if it had started second.
 */
abstract class OvertakenContract extends StoreContract {
  private InterleavingStore interleaving;
  private OrderingEngine slow;

  @BeforeEach
  void openSlowEngine() {
    interleaving = new InterleavingStore(store);
    slow = engine(interleaving, clock);
  }

  private void assertOneGuardFailure() {
    assertThat(interleaving.guardFailures()).as("guard failures").isEqualTo(1);
  }

  @Test
  void paymentIsRejectedAfterConcurrentCancellation() {
    UserId ada = user(100);
    OrderId order = engine.orders().place(cart(ada, option(10, 5), 1)).orElseThrow().id();
    interleaving.beforeNextCommit(() -> engine.orders().cancel(order).orElseThrow());
    assertThat(slow.orders().pay(order))
        .isEqualTo(Outcome.rejected(new NotPayable(order, OrderStatus.CANCELLED)));
    assertOneGuardFailure();
    assertThat(balance(ada)).isEqualTo(100);
  }

  /** Both callers change the stock from 5 to 12. The difference of 7 must be added only once. */
  @Test
  void stockIsAdjustedOnceWhenTwoCallersSetSameValue() {
    ProductOptionId red = option(10, 5);
    interleaving.beforeNextCommit(
        () -> engine.catalog().compareAndSetStock(red, 5, 12).orElseThrow());
    assertThat(slow.catalog().compareAndSetStock(red, 5, 12).rejection())
        .containsInstanceOf(StockChanged.class);
    assertOneGuardFailure();
    assertThat(stock(red)).isEqualTo(12);
  }

  /** The order is treated as if it had been placed after the stock was set. */
  @Test
  void concurrentlySoldUnitsAreSubtractedFromNewlySetStock() {
    ProductOptionId red = option(10, 5);
    UserId ada = user(100);
    interleaving.beforeNextCommit(() -> engine.orders().checkout(cart(ada, red, 2)).orElseThrow());
    slow.catalog().compareAndSetStock(red, 5, 12).orElseThrow();
    assertThat(stock(red)).isEqualTo(10);
  }

  @Test
  void balanceIsNotChargedAfterConcurrentCardPayment() {
    UserId ada = user(100);
    OrderId order = engine.orders().place(cart(ada, option(10, 5), 2)).orElseThrow().id();
    interleaving.beforeNextCommit(() -> receive(engine, order, "card 1", 20));
    assertThat(slow.orders().payFromBalance(order, Money.of(5)).orElseThrow().balanceAmount())
        .as("nothing was left to pay")
        .isEqualTo(Money.ZERO);
    assertOneGuardFailure();
    assertThat(balance(ada)).isEqualTo(100);
  }

  @Test
  void partialPaymentFromBalanceIsRefundedIfOrderExpiresConcurrently() {
    UserId ada = user(100);
    OrderId order = engine.orders().place(cart(ada, option(10, 5), 2)).orElseThrow().id();
    clock.advance(UNPAID_FOR);
    interleaving.beforeNextCommit(
        () -> {
          clock.set(START);
          engine.orders().payFromBalance(order, Money.of(5)).orElseThrow();
          clock.set(START.plus(UNPAID_FOR));
        });
    assertThat(expire(slow)).as("expired orders").isEqualTo(1);
    assertThat(balance(ada)).isEqualTo(100);
  }

  @Test
  void expirySkipsConcurrentlyAcceptedOrder() {
    OrderId order = engine.orders().place(cart(user(0), option(10, 5), 2)).orElseThrow().id();
    clock.advance(UNPAID_FOR);
    interleaving.beforeNextCommit(() -> engine.orders().acceptUnpaid(order).orElseThrow());
    assertThat(expire(slow)).as("expired orders").isZero();
    assertThat(engine.orders().find(order).orElseThrow().state())
        .isEqualTo(OrderState.AWAITING_SHIPMENT);
  }

  @Test
  void paymentIsRefundedWhenItCommitsDuringCancellation() {
    UserId ada = user(100);
    OrderId order = engine.orders().place(cart(ada, option(10, 5), 1)).orElseThrow().id();
    interleaving.beforeNextCommit(() -> engine.orders().pay(order).orElseThrow());
    Order cancelled = slow.orders().cancel(order).orElseThrow();
    assertOneGuardFailure();
    assertThat(cancelled.payment().status()).isEqualTo(PaymentStatus.REFUNDED);
    assertThat(cancelled.version()).isEqualTo(3);
    assertThat(balance(ada)).isEqualTo(100);
  }

  @Test
  void cancellationRefundsOnlyTheRemainderAfterConcurrentRefund() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId order = engine.orders().checkout(cart(ada, red, 3)).orElseThrow().id();
    List<ReturnedItem> one = List.of(ReturnedItem.toStock(red, 1));
    interleaving.beforeNextCommit(
        () ->
            engine
                .orders()
                .grantRefund(order, NewRefund.empty().items(one), newKey())
                .orElseThrow());
    slow.orders().cancel(order).orElseThrow();
    assertOneGuardFailure();
    assertThat(balance(ada)).isEqualTo(100);
    assertThat(stock(red)).isEqualTo(5);
  }

  @Test
  void refundIsRejectedAfterConcurrentRefundOfLastUnit() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    OrderId order = engine.orders().checkout(cart(ada, red, 1)).orElseThrow().id();
    List<ReturnedItem> one = List.of(ReturnedItem.discarded(red, 1));
    interleaving.beforeNextCommit(
        () ->
            engine
                .orders()
                .grantRefund(order, NewRefund.empty().items(one), newKey())
                .orElseThrow());
    assertThat(slow.orders().grantRefund(order, NewRefund.empty().items(one), newKey()))
        .isEqualTo(Outcome.rejected(new TooManyReturned(order, red, 1, 0)));
    assertOneGuardFailure();
    assertThat(balance(ada)).isEqualTo(100);
  }

  @Test
  void checkoutUsesConcurrentlyChangedPrice() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    interleaving.beforeNextCommit(
        () -> engine.catalog().changePrice(red, Money.of(7)).orElseThrow());
    slow.orders().checkout(cart(ada, red, 1)).orElseThrow();
    assertOneGuardFailure();
    assertThat(balance(ada)).isEqualTo(93);
  }

  @Test
  void checkoutUsesConcurrentlyChangedProductName() {
    ProductOptionId red = option(10, 5);
    Checkout cart = cart(user(100), red, 1);
    ProductId mug = engine.catalog().findOption(red).orElseThrow().productId();
    interleaving.beforeNextCommit(() -> engine.catalog().rename(mug, "Cup").orElseThrow());
    assertThat(slow.orders().checkout(cart).orElseThrow().items())
        .extracting(OrderItem::name)
        .containsExactly("Acme Cup, red");
    assertOneGuardFailure();
  }

  @Test
  void checkoutRespectsConcurrentlyChangedPurchaseLimit() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 9);
    List<ProductOptionId> options = List.of(red, option(10, 9));
    for (int limit = 3; limit > 1; limit--) { // first sets the limit, then lowers it
      int most = limit;
      interleaving.beforeNextCommit(
          () -> engine.catalog().limitPerCustomer(options, most).orElseThrow());
      assertThat(slow.orders().checkout(cart(ada, red, limit + 1L)))
          .isEqualTo(Outcome.rejected(new CustomerLimitReached(red, limit + 1L, limit)));
    }
    interleaving.beforeNextCommit(() -> engine.catalog().liftLimit(options).orElseThrow());
    slow.orders().checkout(cart(ada, red, 2)).orElseThrow();
    slow.orders().checkout(cart(ada, red, 3)).orElseThrow();
  }

  /**
   * Covers both interleavings: an option is added during a rename, and the product is renamed while
   * an option is being added.
   */
  @Test
  void optionAddedDuringRenameGetsNewProductName() {
    ProductId mug = engine.catalog().findOption(option(10, 5)).orElseThrow().productId();
    NewProductOption blue = NewProductOption.of("blue", Money.of(1), 1);
    interleaving.beforeNextCommit(() -> engine.catalog().addOption(mug, blue).orElseThrow());
    slow.catalog().rename(mug, "Cup").orElseThrow();
    assertThat(StoreInvariants.rows(store.queries(), Table.PRODUCT_OPTIONS))
        .extracting(ProductOptionRow::itemName)
        .containsExactly("Acme Cup, red", "Acme Cup, blue");
    interleaving.beforeNextCommit(() -> engine.catalog().rename(mug, "Bowl").orElseThrow());
    ProductOption green =
        slow.catalog().addOption(mug, NewProductOption.of("green", Money.of(1), 1)).orElseThrow();
    assertThat(store.queries().find(Table.PRODUCT_OPTIONS, green.id().value()).itemName())
        .isEqualTo("Acme Bowl, green");
  }

  @Test
  void checkoutIsRejectedAfterCouponIsConcurrentlyStopped() {
    UserId ada = user(100);
    CouponId coupon = coupon(5, 2);
    IssuedCouponId mine = engine.coupons().issue(coupon, ada).orElseThrow().id();
    Checkout cart = cart(ada, option(10, 5), 1).coupon(mine);
    interleaving.beforeNextCommit(() -> engine.coupons().stop(coupon).orElseThrow());
    assertThat(slow.orders().checkout(cart))
        .isEqualTo(Outcome.rejected(new CouponExpired(mine, START)));
    assertOneGuardFailure();
  }

  /**
   * Stopping a campaign takes two commits, and only the second commit expires the issued coupons.
   * The coupons must already be unusable after the first commit.
   */
  @Test
  void couponIsUnusableWhileCampaignIsStillBeingStopped() {
    UserId ada = user(100);
    CouponId coupon = coupon(5, 2);
    IssuedCouponId mine = engine.coupons().issue(coupon, ada).orElseThrow().id();
    Checkout cart = cart(ada, option(10, 5), 1).coupon(mine);
    List<Outcome<Order>> meanwhile = new ArrayList<>();
    interleaving.beforeNextCommit(
        () ->
            interleaving.beforeNextCommit(
                () -> meanwhile.add(engine(store, clock).orders().checkout(cart))));
    slow.coupons().stop(coupon).orElseThrow();
    assertThat(meanwhile).containsExactly(Outcome.rejected(new CouponExpired(mine, START)));
  }

  @Test
  void couponIsNotIssuedIfCampaignIsStoppedConcurrently() {
    UserId ada = user(100);
    CouponId coupon = coupon(5, 2);
    interleaving.beforeNextCommit(() -> engine.coupons().stop(coupon).orElseThrow());
    assertThat(slow.coupons().issue(coupon, ada))
        .isEqualTo(Outcome.rejected(new CouponNotOpen(coupon, null, START)));
    assertOneGuardFailure();
  }

  @Test
  void cancellationIsRejectedAfterConcurrentShipment() {
    OrderId order = engine.orders().checkout(cart(user(100), option(10, 5), 1)).orElseThrow().id();
    interleaving.beforeNextCommit(() -> engine.orders().ship(order).orElseThrow());
    assertThat(slow.orders().cancel(order))
        .isEqualTo(Outcome.rejected(new AlreadyShipped(order, START)));
    assertOneGuardFailure();
  }

  /**
   * The option is already for sale when the command reads it, so the command has nothing to change.
   * Its optimistic check must still detect the concurrent change.
   */
  @Test
  void noOpCommandIsRetriedAfterConcurrentChange() {
    ProductOptionId red = option(10, 5);
    interleaving.beforeNextCommit(() -> engine.catalog().setForSale(red, false).orElseThrow());
    assertThat(slow.catalog().setForSale(red, true).orElseThrow().forSale()).isTrue();
    assertOneGuardFailure();
  }

  /** Stock and balance are updated by deltas, so concurrent decrements do not conflict. */
  @Test
  void concurrentCheckoutsOfSameOptionDoNotConflict() {
    UserId ada = user(100);
    Checkout cart = cart(ada, option(10, 5), 1);
    interleaving.beforeNextCommit(() -> engine.orders().checkout(cart).orElseThrow());
    slow.orders().checkout(cart).orElseThrow();
    assertThat(interleaving.guardFailures()).as("guard failures").isZero();
    assertThat(balance(ada)).isEqualTo(80);
  }

  /**
   * The first attempt stores both the external id and the idempotency key, so the retry returns the
   * first attempt's result.
   */
  @Test
  void retryIsNotRejectedAsDuplicateExternalId() {
    NewCoupon coupon = NewCoupon.of(Money.of(1), 5).externalId("launch");
    interleaving.beforeNextCommit(() -> engine.coupons().create(coupon, "k").orElseThrow());
    Coupon retried = slow.coupons().create(coupon, "k").orElseThrow();
    assertThat(engine.coupons().findByExternalId("launch")).contains(retried);
    NewProduct product =
        NewProduct.of("Acme", "Mug").option("red", Money.of(1), 1).externalId("mug");
    interleaving.beforeNextCommit(() -> engine.catalog().add(product, "k").orElseThrow());
    assertThat(slow.catalog().add(product, "k").orElseThrow())
        .isEqualTo(engine.catalog().findByExternalId("mug").orElseThrow());
  }

  /**
   * Asserts that a retried checkout returns the original order. The first attempt buys the last
   * unit while the retry is reading its rows.
   */
  private void assertRetryGetsTheOrder(boolean readsKeyFirst) {
    Checkout cart = cart(user(100), option(10, 1), 1);
    Runnable firstAttempt =
        () ->
            CompletableFuture.runAsync(() -> engine.orders().checkout(cart, "k").orElseThrow())
                .join();
    var split = new SplitReadStore(store, readsKeyFirst, firstAttempt);
    Outcome<Order> retried = engine(split, clock).orders().checkout(cart, "k");
    Order first = engine.orders().forUser(cart.userId()).findByKey("k").orElseThrow();
    assertThat(retried).as("outcome of the retry").isEqualTo(Outcome.accepted(first));
  }

  @Test
  void retryReturnsOrderEvenIfFirstAttemptTookLastUnit() {
    assertRetryGetsTheOrder(false);
  }

  /** Seeded bug: the store reads the idempotency key before the other rows. */
  @Test
  void retryFailsAsOutOfStockIfStoreReadsIdempotencyKeyFirst() {
    assertThatThrownBy(() -> assertRetryGetsTheOrder(true))
        .isInstanceOf(AssertionError.class)
        .hasMessageContainingAll("outcome of the retry", "OutOfStock");
  }
}

package io.orderingengine.contract.checkout;

import static io.orderingengine.contract.support.TestKeys.newKey;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.orderingengine.balance.BalanceEntry;
import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.balance.InsufficientBalance;
import io.orderingengine.catalog.NewProduct;
import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.CouponAlreadyUsed;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponNotFound;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.order.OrderQuery;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.Payment;
import io.orderingengine.order.PaymentAmountChanged;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.ReturnedItem;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests {@code checkout}, which places and pays an order in one step. */
abstract class CheckoutContract extends StoreContract {

  @Test
  void checkoutCreatesPaidOrderAndConsumesStockBalanceAndCoupon() {
    UserId ada = user(50_000);
    ProductOptionId red = option(4_000, 5);
    ProductOptionId blue = option(1_000, 5);
    IssuedCouponId coupon = issued(ada, 500);
    clock.advance(Duration.ofSeconds(3));
    Checkout cart =
        Checkout.by(ada)
            .item(blue, 1)
            .item(red, 2)
            .coupon(coupon)
            .expectPayment(Money.of(8_500))
            .externalId("web-17");
    Order order = engine.orders().checkout(cart).orElseThrow();
    reopen();
    assertThat(engine.orders().find(order.id())).contains(order);
    assertThat(engine.orders().findByExternalId("web-17")).contains(order);
    assertThat(stock(red)).isEqualTo(3);
    assertThat(stock(blue)).isEqualTo(4);
    assertThat(balance(ada)).isEqualTo(41_500);
    assertOrder(order, ada, coupon);
    assertItems(order, blue, red);
    assertUsed(coupon, ada);
  }

  private void assertOrder(Order order, UserId ada, IssuedCouponId coupon) {
    assertThat(order.userId()).isEqualTo(ada);
    assertThat(order.issuedCouponId()).isEqualTo(coupon);
    assertThat(order.status()).isEqualTo(OrderStatus.PAID);
    assertThat(order.totalAmount()).isEqualTo(Money.of(9_000));
    assertThat(order.discountAmount()).isEqualTo(Money.of(500));
    assertThat(order.paymentAmount()).isEqualTo(Money.of(8_500));
    assertThat(order.expiresAt()).isNull();
    assertThat(order.version()).isEqualTo(1);
    assertThat(order.createdAt()).isEqualTo(START.plusSeconds(3));
    Payment payment = order.payment();
    assertThat(payment.status()).isEqualTo(PaymentStatus.PAID);
    assertThat(payment.amount()).isEqualTo(Money.of(8_500));
    assertThat(payment.paidAt()).isEqualTo(START.plusSeconds(3));
  }

  private void assertItems(Order order, ProductOptionId blue, ProductOptionId red) {
    assertThat(order.items())
        .extracting(
            OrderItem::optionId,
            OrderItem::unitPrice,
            OrderItem::quantity,
            OrderItem::discountShare)
        .containsExactly(
            tuple(blue, Money.of(1_000), 1L, Money.of(56)),
            tuple(red, Money.of(4_000), 2L, Money.of(444)));
  }

  private void assertUsed(IssuedCouponId coupon, UserId ada) {
    IssuedCoupon used = engine.coupons().findIssued(coupon).orElseThrow();
    assertThat(used.status()).isEqualTo(IssuedCouponStatus.USED);
    assertThat(used.usedAt()).isEqualTo(START.plusSeconds(3));
    BalanceEntry debit = engine.balances().history(ada, PageRequest.newestFirst(1)).items().get(0);
    assertThat(debit.type()).isEqualTo(BalanceEntryType.USE);
    assertThat(debit.amount()).isEqualTo(Money.of(-8_500));
    assertThat(debit.issuedCouponId()).isEqualTo(coupon);
  }

  @Test
  void linesWithSameProductOptionAreMerged() {
    ProductOptionId red = option(10, 5);
    ProductOptionId blue = option(1, 5);
    UserId ada = user(99);
    Checkout cart = Checkout.by(ada).item(red, 1).item(blue, 1).item(red, 3);
    Order order = engine.orders().checkout(cart).orElseThrow();
    assertThat(order.items())
        .extracting(OrderItem::optionId, OrderItem::quantity)
        .containsExactly(tuple(red, 4L), tuple(blue, 1L));
    assertRejected(
        () -> engine.orders().checkout(Checkout.by(ada).item(blue, 3).item(blue, 2)),
        new OutOfStock(blue, 5, 4));
  }

  @Test
  void discountIsCappedAtOrderTotal() {
    UserId ada = user(5);
    Checkout cart = cart(ada, option(10, 5), 1).coupon(issued(ada, 500));
    Order order = engine.orders().checkout(cart).orElseThrow();
    assertThat(order.discountAmount()).isEqualTo(Money.of(10));
    assertThat(order.paymentAmount()).isEqualTo(Money.ZERO);
    assertThat(balance(ada)).isEqualTo(5);
    assertThat(engine.balances().history(ada, PageRequest.newestFirst(1)).items().get(0).amount())
        .isEqualTo(Money.ZERO);
  }

  @Test
  void orderCanHaveMaximumNumberOfLines() {
    Checkout cart = Checkout.by(user(1_000_000));
    for (ProductOption detail : beads(Checkout.MAX_ITEMS).options()) {
      cart = cart.item(detail.id(), 1);
    }
    Order order = engine.orders().checkout(cart).orElseThrow();
    reopen();
    assertThat(engine.orders().find(order.id())).contains(order);
    assertThat(order.items()).hasSize(Checkout.MAX_ITEMS);
  }

  private Product beads(int colours) {
    NewProduct bead = NewProduct.of("Acme", "Bead");
    for (int i = 0; i < colours; i++) {
      bead = bead.option("colour " + i, Money.of(i), 1);
    }
    return engine.catalog().add(bead).orElseThrow();
  }

  /**
   * The application's discount is added to the coupon's discount. For refunds, both discounts are
   * spread over the units in the same way.
   */
  @Test
  void applicationDiscountIsAddedToCouponDiscount() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 9);
    ProductOptionId blue = option(7, 9);
    Checkout cart = cart(ada, red, 2).item(blue, 1).addDiscount(Money.of(6)).coupon(issued(ada, 5));
    Order order = engine.orders().checkout(cart, "k").orElseThrow();
    assertThat(order.discountAmount()).isEqualTo(Money.of(11));
    assertThat(order.paymentAmount()).isEqualTo(Money.of(16));
    assertRejected(
        () -> engine.orders().checkout(cart.addDiscount(Money.of(7)), "k"), new KeyReused("k"));
    for (ProductOptionId unit : List.of(red, blue, red)) {
      engine
          .orders()
          .grantRefund(order.id(), NewRefund.empty().item(ReturnedItem.toStock(unit, 1)), newKey())
          .orElseThrow();
    }
    assertThat(balance(ada)).isEqualTo(100);
    Checkout gift = cart(ada, red, 1).addDiscount(Money.of(Long.MAX_VALUE)).coupon(issued(ada, 5));
    Order free = engine.orders().checkout(gift).orElseThrow();
    assertThat(free.discountAmount()).isEqualTo(Money.of(10));
    assertThat(balance(ada)).isEqualTo(100);
  }

  @Test
  void checkoutIsRejectedForUnknownUserOrUnavailableOption() {
    UserId ada = user(100);
    UserId unknownUser = UserId.of(Long.MAX_VALUE);
    ProductOptionId red = option(10, 5);
    ProductOptionId unknown = ProductOptionId.of(Long.MAX_VALUE);
    ProductOptionId closed = option(10, 5);
    engine.catalog().setForSale(closed, false).orElseThrow();
    assertRejected(
        () -> engine.orders().checkout(cart(unknownUser, red, 1)), new UserNotFound(unknownUser));
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 1).item(unknown, 1)),
        new ProductOptionNotFound(unknown));
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 1).item(closed, 1)), new NotForSale(closed));
    assertRejected(() -> engine.orders().checkout(cart(ada, red, 6)), new OutOfStock(red, 6, 5));
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, Checkout.MAX_QUANTITY)),
        new OutOfStock(red, Checkout.MAX_QUANTITY, 5));
  }

  @Test
  void checkoutIsRejectedIfBalanceIsTooLowOrTotalIsInvalid() {
    UserId ada = user(100);
    ProductOptionId red = option(60, 5);
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 2)),
        new InsufficientBalance(ada, Money.of(120), Money.of(100)));
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 1).expectPayment(Money.of(59))),
        new PaymentAmountChanged(Money.of(59), Money.of(60)));
    ProductOptionId dear = option(Long.MAX_VALUE, 5);
    assertRejected(
        () -> engine.orders().checkout(cart(ada, dear, 2)),
        new AmountOutOfRange("total of the order", Money.of(Long.MAX_VALUE)));
    assertRejected(
        () -> engine.orders().checkout(cart(ada, dear, 1).item(red, 1)),
        new AmountOutOfRange("total of the order", Money.of(60)));
  }

  @Test
  void checkoutIsRejectedIfCouponIsUnusable() {
    UserId ada = user(100);
    UserId bob = user(100);
    ProductOptionId red = option(10, 5);
    IssuedCouponId bobs = issued(bob, 5);
    IssuedCouponId unknown = IssuedCouponId.of(Long.MAX_VALUE);
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 1).coupon(bobs)),
        new IssuedCouponNotFound(bobs));
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 1).coupon(unknown)),
        new IssuedCouponNotFound(unknown));
    engine.orders().checkout(cart(bob, red, 1).coupon(bobs)).orElseThrow();
    assertRejected(
        () -> engine.orders().checkout(cart(bob, red, 1).coupon(bobs)),
        new CouponAlreadyUsed(bobs));
    IssuedCouponId old = issued(ada, 5);
    clock.advance(NewCoupon.DEFAULT_VALIDITY);
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 1).coupon(old)),
        new CouponExpired(old, clock.instant()));
  }

  @Test
  void duplicateExternalIdIsRejected() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    Order first = engine.orders().checkout(cart(ada, red, 1).externalId("x")).orElseThrow();
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 1).externalId("x")),
        new ExternalIdTaken("x", "order", first.id().value()));
  }

  @Test
  void sameIdempotencyKeyCreatesOneOrderPerUser() {
    UserId ada = user(100);
    ProductOptionId red = option(10, 5);
    String key = "cart-17";
    Checkout cart = cart(ada, red, 2);
    assertThat(engine.orders().forUser(ada).findByKey(key)).isEmpty();
    Order first = engine.orders().checkout(cart, key).orElseThrow();
    reopen();
    assertThat(engine.orders().checkout(cart, key).orElseThrow()).isEqualTo(first);
    assertThat(engine.orders().checkoutAsync(cart, key).toCompletableFuture().join())
        .isEqualTo(Outcome.accepted(first));
    assertThat(engine.orders().forUser(ada).findByKey(key)).contains(first);
    assertThat(stock(red)).isEqualTo(3);
    assertRejected(() -> engine.orders().checkout(cart(ada, red, 1), key), new KeyReused(key));
    assertRejected(() -> engine.orders().place(cart, key), new KeyReused(key));
    UserId bob = user(100);
    assertThat(engine.orders().forUser(bob).findByKey(key)).isEmpty();
    assertThat(engine.orders().checkout(cart(bob, red, 1), key).isAccepted()).isTrue();
  }

  @Test
  void replayReturnsCurrentStateOfOrder() {
    UserId ada = user(100);
    Checkout cart = cart(ada, option(10, 5), 2);
    Order first = engine.orders().checkout(cart, "k").orElseThrow();
    Order cancelled = engine.orders().cancel(first.id()).orElseThrow();
    assertThat(engine.orders().checkout(cart, "k").orElseThrow()).isEqualTo(cancelled);
  }

  @Test
  void ordersOfUserArePaginated() {
    UserId ada = user(1_000);
    ProductOptionId red = option(1, 50);
    for (int i = 0; i < 5; i++) {
      clock.advance(Duration.ofSeconds(1));
      engine.orders().checkout(cart(ada, red, i + 1)).orElseThrow();
    }
    Page<Order> newest =
        engine.orders().forUser(ada).page(OrderQuery.all(), PageRequest.newestFirst(3));
    assertThat(newest.items())
        .extracting(order -> order.items().get(0).quantity())
        .isEqualTo(List.of(5L, 4L, 3L));
    Page<Order> rest =
        engine.orders().forUser(ada).page(OrderQuery.all(), newest.next().orElseThrow());
    assertThat(rest.items())
        .extracting(order -> order.items().get(0).quantity())
        .isEqualTo(List.of(2L, 1L));
    assertThat(rest.next()).isEmpty();
    assertThat(
            engine
                .orders()
                .forUser(user(0))
                .page(OrderQuery.all(), PageRequest.newestFirst(3))
                .items())
        .isEmpty();
  }

  @Test
  void asyncCheckoutCreatesOrder() {
    UserId ada = user(100);
    Checkout cart = cart(ada, option(10, 5), 1);
    Order order = engine.orders().checkoutAsync(cart).toCompletableFuture().join().orElseThrow();
    assertThat(engine.orders().forUser(ada).find(order.id())).contains(order);
    assertThat(engine.orders().forUser(user(0)).find(order.id())).isEmpty();
  }

  @Test
  void checkoutOnInterruptedThreadSucceedsAndKeepsInterruptFlag() {
    Checkout cart = cart(user(100), option(10, 5), 1);
    Thread.currentThread().interrupt();
    boolean accepted = engine.orders().checkout(cart).isAccepted();
    assertThat(Thread.interrupted()).as("the interrupt is kept").isTrue();
    assertThat(accepted).isTrue();
  }
}

package io.orderingengine.contract.coupons;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.BelowMinimumOrder;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotFound;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.coupon.TooFewCoupons;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderItem;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a coupon's discount, minimum order amount, end date and quantity. */
abstract class CouponTermsContract extends StoreContract {
  private IssuedCouponId issued(NewCoupon coupon, UserId user) {
    CouponId id = engine.coupons().create(coupon).orElseThrow().id();
    return engine.coupons().issue(id, user).orElseThrow().id();
  }

  private Money discount(NewCoupon coupon, long total, long own) {
    UserId ada = user(total);
    Order order =
        engine
            .orders()
            .checkout(
                cart(ada, option(total, 1), 1)
                    .addDiscount(Money.of(own))
                    .coupon(issued(coupon, ada)))
            .orElseThrow();
    assertThat(balance(ada)).isEqualTo(total - order.paymentAmount().amount());
    return order.discountAmount();
  }

  @Test
  void percentageDiscountIsRoundedDownAndCapped() {
    assertThat(discount(NewCoupon.percent(15, 1), 1_009, 0)).isEqualTo(Money.of(151));
    assertThat(discount(NewCoupon.percent(15, 1).atMost(Money.of(100)), 1_009, 0))
        .isEqualTo(Money.of(100));
    assertThat(discount(NewCoupon.percent(100, 1), Long.MAX_VALUE, 0))
        .isEqualTo(Money.of(Long.MAX_VALUE));
  }

  @Test
  void applicationDiscountIsAppliedBeforePercentageCoupon() {
    assertThat(discount(NewCoupon.percent(10, 1), 1_000, 500)).isEqualTo(Money.of(500 + 50));
  }

  @Test
  void discountIsSplitProportionallyAcrossItems() {
    UserId ada = user(1_000);
    IssuedCouponId tenth = issued(NewCoupon.percent(10, 1), ada);
    Order order =
        engine
            .orders()
            .checkout(cart(ada, option(99, 5), 1).item(option(101, 5), 3).coupon(tenth))
            .orElseThrow();
    assertThat(order.discountAmount()).isEqualTo(Money.of(40));
    assertThat(order.items())
        .extracting(OrderItem::discountShare)
        .containsExactly(Money.of(10), Money.of(30));
  }

  @Test
  void orderBelowMinimumAmountIsRejected() {
    UserId ada = user(1_000);
    var red = option(100, 9);
    IssuedCouponId five = issued(NewCoupon.of(Money.of(5), 1).minimumOrder(Money.of(300)), ada);
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 2).coupon(five)),
        new BelowMinimumOrder(five, Money.of(300), Money.of(200)));
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 3).addDiscount(Money.of(1)).coupon(five)),
        new BelowMinimumOrder(five, Money.of(300), Money.of(299)));
    Order order = engine.orders().checkout(cart(ada, red, 3).coupon(five)).orElseThrow();
    assertThat(order.discountAmount()).isEqualTo(Money.of(5));
  }

  @Test
  void couponTermsArePersisted() {
    Instant end = START.plusSeconds(600);
    NewCoupon sale =
        NewCoupon.percent(20, 5)
            .named("겨울 sale")
            .atMost(Money.of(10_000))
            .minimumOrder(Money.of(30_000))
            .usableUntil(end);
    Coupon created = engine.coupons().create(sale, "k").orElseThrow();
    assertThat(engine.coupons().create(sale, "k").orElseThrow()).isEqualTo(created);
    assertThat(engine.coupons().create(sale.named("other"), "k").isAccepted()).isFalse();
    reopen();
    assertThat(engine.coupons().find(created.id())).contains(created);
    assertThat(created.name()).isEqualTo("겨울 sale");
    assertThat(created.usableUntil()).isEqualTo(end);
    assertThat(created.terms())
        .isEqualTo(new CouponTerms(Money.ZERO, 20, Money.of(10_000), Money.of(30_000), null));
    assertThat(created.terms().discountOn(Money.of(40_000))).isEqualTo(Money.of(8_000));
    assertThat(created.terms().discountOn(Money.of(29_999))).isEqualTo(Money.ZERO);
  }

  /** The stored column {@code discount_price} holds only a fixed, unconditional discount. */
  @Test
  void storedDiscountIsZeroIfCouponHasPercentageOrMinimum() {
    for (NewCoupon coupon :
        new NewCoupon[] {
          NewCoupon.percent(20, 5), NewCoupon.of(Money.of(5), 1).minimumOrder(Money.of(9))
        }) {
      Coupon created = engine.coupons().create(coupon).orElseThrow();
      assertThat(store.queries().find(Table.COUPONS, created.id().value()).discountPrice())
          .isZero();
      assertThat(created.discount()).isEqualTo(coupon.discount());
    }
  }

  @Test
  void couponCannotBeIssuedOrUsedAfterEndDate() {
    Instant end = START.plusSeconds(600);
    UserId ada = user(100);
    CouponId coupon =
        engine.coupons().create(NewCoupon.of(Money.of(5), 9).usableUntil(end)).orElseThrow().id();
    clock.set(end.minusSeconds(1));
    IssuedCoupon late = engine.coupons().issue(coupon, ada).orElseThrow();
    assertThat(late.expiresAt()).isEqualTo(end);
    clock.set(end);
    Checkout cart = cart(ada, option(10, 1), 1).coupon(late.id());
    assertRejected(() -> engine.orders().checkout(cart), new CouponExpired(late.id(), end));
    UserId bob = user(0);
    assertRejected(() -> engine.coupons().issue(coupon, bob), new CouponNotOpen(coupon, null, end));
  }

  @Test
  void remainingQuantityCanBeRaisedAndLowered() {
    CouponId coupon = coupon(5, 1);
    engine.coupons().issue(coupon, user(0)).orElseThrow();
    Coupon more = engine.coupons().addQuantity(coupon, 3, "k").orElseThrow();
    assertThat(engine.coupons().addQuantity(coupon, 3, "k").orElseThrow()).isEqualTo(more);
    assertThat(more.remaining()).isEqualTo(3);
    assertThat(more.openingQuantity()).isEqualTo(4);
    engine.coupons().issue(coupon, user(0)).orElseThrow();
    for (long tooMany : new long[] {-3, -7, Long.MIN_VALUE}) {
      assertRejected(
          () -> engine.coupons().addQuantity(coupon, tooMany), new TooFewCoupons(coupon, 2));
    }
    Coupon none = engine.coupons().addQuantity(coupon, -2).orElseThrow();
    assertThat(none.remaining()).isZero();
    assertThat(none.openingQuantity()).isEqualTo(2);
    UserId late = user(0);
    assertRejected(() -> engine.coupons().issue(coupon, late), new CouponSoldOut(coupon));
    assertRejected(
        () -> engine.coupons().addQuantity(coupon, Long.MAX_VALUE),
        new AmountOutOfRange("quantity", Money.of(Long.MAX_VALUE)));
    CouponId unknown = CouponId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.coupons().addQuantity(unknown, 1), new CouponNotFound(unknown));
    assertRejected(() -> engine.coupons().stop(unknown), new CouponNotFound(unknown));
  }

  @Test
  @Tag("storage")
  void removalThatAnIssueOvertakesIsRejected() {
    CouponId coupon = coupon(5, 2);
    UserId ada = user(0);
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextCommit(() -> engine.coupons().issue(coupon, ada).orElseThrow());

    assertThat(engine(interleaving, clock).coupons().addQuantity(coupon, -2).rejection())
        .contains(new TooFewCoupons(coupon, 1));
  }

  @Test
  void stoppedCouponCannotBeIssuedOrUsed() {
    UserId ada = user(100);
    UserId bob = user(100);
    var red = option(10, 9);
    CouponId coupon = coupon(5, 9);
    IssuedCouponId unused = engine.coupons().issue(coupon, ada).orElseThrow().id();
    IssuedCouponId used = engine.coupons().issue(coupon, bob).orElseThrow().id();
    IssuedCouponId other = issued(ada, 5);
    Order order = engine.orders().checkout(cart(bob, red, 1).coupon(used)).orElseThrow();

    clock.advance(Duration.ofSeconds(60));
    Instant now = clock.instant();
    Coupon stopped = engine.coupons().stop(coupon).orElseThrow();
    assertThat(engine.coupons().stop(coupon).orElseThrow()).isEqualTo(stopped);
    assertThat(stopped.usableUntil()).isEqualTo(now);
    assertThat(engine.orders().find(order.id())).contains(order);
    assertRejected(
        () -> engine.orders().checkout(cart(ada, red, 1).coupon(unused)),
        new CouponExpired(unused, now));
    UserId late = user(0);
    assertRejected(
        () -> engine.coupons().issue(coupon, late), new CouponNotOpen(coupon, null, now));
    assertThat(
            engine
                .coupons()
                .issuedTo(ada, IssuedCouponStatus.ISSUED, PageRequest.newestFirst(9))
                .items())
        .extracting(IssuedCoupon::id)
        .containsExactly(other);

    engine.orders().cancel(order.id()).orElseThrow();
    assertThat(engine.coupons().findIssued(used).orElseThrow().status())
        .as("the coupon that the cancelled order has given back")
        .isEqualTo(IssuedCouponStatus.EXPIRED);
  }
}

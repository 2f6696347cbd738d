package io.orderingengine.contract.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.value.Money;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.Position;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the latest instants and the longest durations that the API accepts. */
@Tag("storage")
abstract class FarTimesContract extends StoreContract {
  private static final Instant LAST = Instant.parse("9999-12-31T23:59:59.999999Z");
  private static final Duration CENTURY = Duration.ofDays(36_525);
  private static final NewCoupon SALE = NewCoupon.of(Money.of(5), 9);

  private IssuedCoupon issue(CouponId coupon) {
    return engine.coupons().issue(coupon, user(0)).orElseThrow();
  }

  @Test
  void campaignCanBeExtendedToYear9999() {
    NewCoupon brief = SALE.usableUntil(START.plusSeconds(60));
    CouponId sale = engine.coupons().create(brief).orElseThrow().id();
    IssuedCoupon first = issue(sale);
    Coupon longer = engine.coupons().changeEnd(sale, LAST).orElseThrow();
    assertThat(longer.usableUntil()).isEqualTo(LAST);
    assertThat(engine.coupons().findIssued(first.id()).orElseThrow().expiresAt()).isEqualTo(LAST);
    assertThat(issue(sale).expiresAt()).isEqualTo(LAST);
    assertThat(engine.coupons().stop(sale).orElseThrow().usableUntil()).isEqualTo(START);
    assertBadArgument(
        () -> engine.coupons().changeEnd(sale, Instant.MAX).isAccepted(), "usableUntil", "9999");
  }

  @Test
  void campaignCanLastFrom1970To9999() {
    NewCoupon always = SALE.issueFrom(Instant.EPOCH).issueUntil(LAST).usableUntil(LAST);
    Coupon created = engine.coupons().create(always).orElseThrow();
    assertThat(engine.coupons().find(created.id())).contains(created);
    assertThat(issue(created.id()).expiresAt()).isEqualTo(LAST);
  }

  @Test
  void pageTokenSupportsLatestInstant() {
    CouponId coupon = coupon(5, 1);
    PageRequest request = PageRequest.newestFirst(5).after(new Position(LAST, 1));
    assertThat(PageRequest.of(request.token())).isEqualTo(request);
    assertThat(engine.coupons().page(request).items())
        .extracting(Coupon::id)
        .containsExactly(coupon);
  }

  @Test
  void durationOfOneCenturyCanEndAtLatestSupportedInstant() {
    clock.set(LAST.minus(CENTURY));
    CouponId coupon = engine.coupons().create(SALE.validFor(CENTURY)).orElseThrow().id();
    assertThat(issue(coupon).expiresAt()).isEqualTo(LAST);
    Checkout cart = cart(user(0), option(10, 1), 1).payWithin(CENTURY);
    Order order = engine.orders().place(cart, "k").orElseThrow();
    assertThat(engine.orders().find(order.id()).orElseThrow().expiresAt()).isEqualTo(LAST);
    assertThat(engine.catalog().bestSellers(clock.instant(), LAST, 1)).hasSize(1);
  }

  @Test
  void commandTimeoutAndKeyRetentionCanBeOneCentury() {
    engine.close();
    store = fixture.open();
    engine =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(store)
            .clock(clock)
            .commandTimeout(CENTURY)
            .build();
    Checkout cart = cart(user(10), option(10, 1), 1);
    assertThat(engine.orders().checkout(cart, "k").isAccepted()).isTrue();
    assertThat(purgeKeys(CENTURY)).isZero();
  }
}

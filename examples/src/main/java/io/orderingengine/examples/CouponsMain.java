package io.orderingengine.examples;

import io.orderingengine.OrderingEngine;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.memory.InMemoryStore;
import io.orderingengine.testing.SettableClock;
import io.orderingengine.user.NewUser;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Duration;
import java.time.Instant;

/**
 * Demonstrates first-come, first-served coupons: the issue period, the limit of one per user, and
 * selling out.
 */
public final class CouponsMain {
  private static final Instant NOON = Instant.parse("2030-06-01T12:00:00Z");

  private CouponsMain() {}

  public static void main(String[] args) {
    var clock = SettableClock.at(NOON.minusSeconds(1));
    try (OrderingEngine engine =
        OrderingEngine.builder().store(InMemoryStore.create()).clock(clock).build()) {
      NewCoupon twoAtNoon =
          NewCoupon.of(Money.of(500), 2)
              .issueFrom(NOON)
              .issueUntil(NOON.plus(Duration.ofHours(1)))
              .validFor(Duration.ofDays(7));
      CouponId coupon = engine.coupons().create(twoAtNoon).orElseThrow().id();
      UserId ada = register(engine, "Ada");

      System.out.println("Ada, too early: " + describe(engine.coupons().issue(coupon, ada)));
      clock.set(NOON);
      System.out.println("Ada, at noon:   " + describe(engine.coupons().issue(coupon, ada)));
      System.out.println("Ada, again:     " + describe(engine.coupons().issue(coupon, ada)));
      System.out.println(
          "Bob, second:    " + describe(engine.coupons().issue(coupon, register(engine, "Bob"))));
      System.out.println(
          "Eve, third:     " + describe(engine.coupons().issue(coupon, register(engine, "Eve"))));
    }
  }

  private static UserId register(OrderingEngine engine, String name) {
    return engine.users().register(NewUser.named(name)).orElseThrow().id();
  }

  private static String describe(Outcome<IssuedCoupon> outcome) {
    return outcome.fold(
        coupon -> "issued coupon " + coupon.id() + ", valid until " + coupon.expiresAt(),
        rejection -> "rejected with " + rejection.code() + ": " + rejection.message());
  }
}

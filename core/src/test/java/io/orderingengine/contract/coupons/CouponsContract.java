package io.orderingengine.contract.coupons;

import static org.assertj.core.api.Assertions.assertThat;

import io.orderingengine.OrderingEngine;
import io.orderingengine.contract.races.SeededBugStore;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponAlreadyIssued;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotFound;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Money;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests creating and issuing coupons. */
abstract class CouponsContract extends StoreContract {

  @Test
  void createdCouponIsFoundByIdAndExternalId() {
    NewCoupon launch =
        NewCoupon.of(Money.of(500), 100)
            .validFor(Duration.ofDays(7))
            .issueFrom(START)
            .issueUntil(START.plusSeconds(60))
            .externalId("launch");
    Coupon created = engine.coupons().create(launch, "k").orElseThrow();
    reopen();
    assertThat(engine.coupons().create(launch, "k").orElseThrow()).isEqualTo(created);
    assertThat(engine.coupons().find(created.id())).contains(created);
    assertThat(engine.coupons().findByExternalId("launch")).contains(created);
    assertThat(created)
        .isEqualTo(
            new Coupon(
                created.id(),
                Money.of(500),
                100,
                100,
                Duration.ofDays(7),
                START,
                START.plusSeconds(60),
                "launch",
                START,
                START,
                null,
                new CouponTerms(Money.of(500), 0, null, Money.ZERO, null),
                null));
    assertRejected(
        () -> engine.coupons().create(launch),
        new ExternalIdTaken("launch", "coupon", created.id().value()));
  }

  @Test
  void unlimitedCouponNeverRunsOut() {
    NewCoupon endless = NewCoupon.of(Money.of(5), NewCoupon.UNLIMITED);
    CouponId id = engine.coupons().create(endless).orElseThrow().id();
    engine.coupons().issue(id, user(0)).orElseThrow();
    engine.coupons().issue(id, user(0)).orElseThrow();
    reopen();
    assertThat(engine.coupons().find(id).orElseThrow().neverRunsOut()).isTrue();
    CouponId limited = coupon(5, 2);
    assertThat(engine.coupons().find(limited).orElseThrow().neverRunsOut()).isFalse();
  }

  @Test
  void couponIsIssuedOncePerUser() {
    CouponId coupon = coupon(500, 2);
    UserId user = user(0);
    IssuedCoupon first = engine.coupons().issue(coupon, user).orElseThrow();
    assertThat(first)
        .isEqualTo(
            new IssuedCoupon(
                first.id(),
                user,
                coupon,
                IssuedCouponStatus.ISSUED,
                null,
                START.plus(NewCoupon.DEFAULT_VALIDITY),
                START,
                null,
                new CouponTerms(Money.of(500), 0, null, Money.ZERO, null)));
    reopen();
    assertRejected(() -> engine.coupons().issue(coupon, user), new CouponAlreadyIssued(first));
    assertThat(engine.coupons().findIssued(first.id())).contains(first);
    assertThat(engine.coupons().findIssued(coupon, user)).contains(first);
    assertThat(engine.coupons().findIssued(coupon, user(0))).isEmpty();
    assertThat(engine.coupons().findIssued(coupon(500, 2), user)).isEmpty();
    assertThat(engine.coupons().find(coupon).orElseThrow().remaining()).isEqualTo(1);
  }

  @Test
  void soldOutCouponCannotBeIssued() {
    CouponId coupon = coupon(500, 1);
    UserId first = user(0);
    IssuedCoupon held = engine.coupons().issue(coupon, first).orElseThrow();
    UserId late = user(0);
    assertRejected(() -> engine.coupons().issue(coupon, late), new CouponSoldOut(coupon));
    assertRejected(() -> engine.coupons().issue(coupon, first), new CouponAlreadyIssued(held));
  }

  @Test
  void issuingIsRejectedForUnknownCouponOrUser() {
    CouponId unknown = CouponId.of(Long.MAX_VALUE);
    UserId unknownUser = UserId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.coupons().issue(unknown, unknownUser), new CouponNotFound(unknown));
    CouponId coupon = coupon(500, 1);
    assertRejected(
        () -> engine.coupons().issue(coupon, unknownUser), new UserNotFound(unknownUser));
  }

  @Test
  void couponIsIssuedOnlyWithinItsIssuePeriod() {
    Instant from = START.plusSeconds(10);
    Instant until = START.plusSeconds(20);
    CouponId coupon =
        engine
            .coupons()
            .create(NewCoupon.of(Money.of(1), 9).issueFrom(from).issueUntil(until))
            .orElseThrow()
            .id();
    UserId early = user(0);
    assertRejected(
        () -> engine.coupons().issue(coupon, early), new CouponNotOpen(coupon, from, until));
    clock.set(from);
    IssuedCoupon held = engine.coupons().issue(coupon, early).orElseThrow();
    clock.set(until.minusNanos(1_000));
    assertThat(engine.coupons().issue(coupon, user(0)).isAccepted()).isTrue();
    clock.set(until);
    UserId late = user(0);
    assertRejected(
        () -> engine.coupons().issue(coupon, late), new CouponNotOpen(coupon, from, until));
    assertRejected(() -> engine.coupons().issue(coupon, early), new CouponAlreadyIssued(held));
  }

  @Test
  void issuedCouponExpiresAfterItsValidityPeriod() {
    CouponId coupon =
        engine
            .coupons()
            .create(NewCoupon.of(Money.of(1), 9).validFor(Duration.ofSeconds(5)))
            .orElseThrow()
            .id();
    IssuedCouponId issued = engine.coupons().issue(coupon, user(0)).orElseThrow().id();
    clock.advance(Duration.ofSeconds(5).minusNanos(1_000));
    assertThat(status(issued)).isEqualTo(IssuedCouponStatus.ISSUED);
    clock.advance(Duration.ofNanos(1_000));
    assertThat(status(issued)).isEqualTo(IssuedCouponStatus.EXPIRED);
  }

  private IssuedCouponStatus status(IssuedCouponId id) {
    return engine.coupons().findIssued(id).orElseThrow().status();
  }

  @Test
  void couponIsIssuedOnceWhenRetriedWithSameKey() {
    CouponId coupon = coupon(1, 5);
    UserId user = user(0);
    String key = "k";
    IssuedCoupon issued = engine.coupons().issue(coupon, user, key).orElseThrow();
    assertThat(engine.coupons().issue(coupon, user, key).orElseThrow()).isEqualTo(issued);
    CouponId other = coupon(1, 5);
    assertRejected(() -> engine.coupons().issue(other, user, key), new KeyReused(key));
  }

  @Test
  @Tag("storage")
  void campaignsAndIssuedCouponsArePaginated() {
    UserId user = user(0);
    List<CouponId> kinds = List.of(coupon(1, 5), coupon(2, 5), coupon(3, 5));
    kinds.forEach(kind -> engine.coupons().issue(kind, user).orElseThrow());
    Page<Coupon> all = engine.coupons().page(PageRequest.oldestFirst(3));
    assertThat(all.items()).extracting(Coupon::id).containsExactlyInAnyOrderElementsOf(kinds);
    Page<IssuedCoupon> held = engine.coupons().issuedTo(user, PageRequest.oldestFirst(2));
    assertThat(held.items()).hasSize(2);
    Page<IssuedCoupon> rest = engine.coupons().issuedTo(user, held.next().orElseThrow());
    assertThat(rest.items()).hasSize(1);
    assertThat(rest.items()).doesNotContainAnyElementsOf(held.items());
    assertThat(engine.coupons().issuedTo(user(0), PageRequest.oldestFirst(2)).items()).isEmpty();
  }

  /**
   * Every query for issued coupons must return the campaign's name and terms. Loading the campaigns
   * must take only one extra query per page.
   */
  @Test
  void issuedCouponIncludesCampaignNameAndTerms() {
    UserId user = user(0);
    NewCoupon winter = NewCoupon.percent(20, 5).named("Winter").minimumOrder(Money.of(300));
    CouponId coupon = engine.coupons().create(winter).orElseThrow().id();
    IssuedCoupon issued = engine.coupons().issue(coupon, user, "k").orElseThrow();
    engine.coupons().issue(coupon(1, 5), user).orElseThrow();
    engine.coupons().issue(coupon(2, 5), user).orElseThrow();
    assertThat(issued.name()).isEqualTo("Winter");
    assertThat(issued.terms()).isEqualTo(winter.terms());
    assertThat(engine.coupons().issue(coupon, user, "k").orElseThrow()).isEqualTo(issued);
    assertRejected(() -> engine.coupons().issue(coupon, user), new CouponAlreadyIssued(issued));
    assertThat(engine.coupons().findIssued(issued.id())).contains(issued);
    assertThat(engine.coupons().findIssued(coupon, user)).contains(issued);
    var reads = new AtomicInteger();
    OrderingStore counting =
        new SeededBugStore(store) {
          @Override
          public StoreQueries queries() {
            reads.incrementAndGet();
            return store().queries();
          }
        };
    PageRequest oldest = PageRequest.oldestFirst(9);
    OrderingEngine counted = engine(counting, clock);
    reads.set(0);
    Page<IssuedCoupon> page = counted.coupons().issuedTo(user, oldest);
    assertThat(page.items()).hasSize(3).startsWith(issued);
    assertThat(reads.get()).as("reads of a page").isEqualTo(2);
    assertThat(engine.coupons().issuedTo(user, IssuedCouponStatus.ISSUED, oldest)).isEqualTo(page);
  }

  @Test
  void renamingCampaignRenamesIssuedCoupons() {
    UserId user = user(0);
    CouponId coupon = coupon(5, 5);
    IssuedCouponId issued = engine.coupons().issue(coupon, user).orElseThrow().id();
    Coupon renamed = engine.coupons().rename(coupon, "Spring").orElseThrow();
    List<Row> rows = rows();
    assertThat(engine.coupons().rename(coupon, "Spring").orElseThrow()).isEqualTo(renamed);
    assertThat(rows()).as("rows after a repeated call").isEqualTo(rows);
    reopen();
    assertThat(renamed.name()).isEqualTo("Spring");
    assertThat(engine.coupons().find(coupon)).contains(renamed);
    assertThat(engine.coupons().findIssued(issued).orElseThrow().name()).isEqualTo("Spring");
    CouponId unknown = CouponId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.coupons().rename(unknown, "?"), new CouponNotFound(unknown));
    assertBadArgument(() -> engine.coupons().rename(coupon, ""), "name", "''");
  }
}

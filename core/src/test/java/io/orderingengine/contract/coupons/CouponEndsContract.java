package io.orderingengine.contract.coupons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.orderingengine.OrderingEngine;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.contract.races.InterleavingStore;
import io.orderingengine.contract.races.SeededBugStore;
import io.orderingengine.contract.support.ContractClock;
import io.orderingengine.contract.support.StoreContract;
import io.orderingengine.contract.support.StoreInvariants;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponExpired;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotFound;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.event.EventType;
import io.orderingengine.order.Checkout;
import io.orderingengine.order.Order;
import io.orderingengine.order.OrderId;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.EventRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests extending and shortening a coupon campaign with {@code changeEnd}. */
abstract class CouponEndsContract extends StoreContract {
  private static final NewCoupon SALE = NewCoupon.of(Money.of(5), 9);

  private static Instant day(int day) {
    return START.plus(Duration.ofDays(day));
  }

  private CouponId created(NewCoupon coupon) {
    return engine.coupons().create(coupon).orElseThrow().id();
  }

  private IssuedCouponId issue(CouponId coupon) {
    return engine.coupons().issue(coupon, user(100)).orElseThrow().id();
  }

  private IssuedCoupon find(IssuedCouponId id) {
    return engine.coupons().findIssued(id).orElseThrow();
  }

  private void assertExpires(IssuedCouponId id, int day) {
    assertThat(find(id).expiresAt()).isEqualTo(day(day));
  }

  private List<EventType> events(CouponId coupon) {
    return StoreInvariants.rows(store.queries(), Table.EVENTS).stream()
        .filter(event -> event.subjectId() == coupon.value())
        .map(EventRow::type)
        .toList();
  }

  /**
   * A validity period equal to the campaign's length is stored with one extra microsecond, to
   * distinguish it from "valid until the campaign ends". The coupon's expiry time must not include
   * that microsecond.
   */
  @Test
  void expiryIsExactWhenValidityEqualsCampaignLength() {
    clock.set(day(1));
    CouponId sale = created(SALE.validFor(Duration.ofDays(9)).usableUntil(day(10)));
    clock.set(day(0));
    assertExpires(issue(sale), 9);
  }

  @Test
  @Tag("storage")
  void extendingCampaignExtendsIssuedCoupons() {
    CouponId sale = created(SALE.usableUntil(day(10)));
    IssuedCouponId first = issue(sale);
    clock.set(day(8));
    IssuedCouponId late = issue(sale);
    Coupon longer = engine.coupons().changeEnd(sale, day(20)).orElseThrow();
    assertThat(longer.usableUntil()).isEqualTo(day(20));
    assertThat(longer.issueUntil()).isEqualTo(day(20));
    assertThat(engine.coupons().find(sale)).contains(longer);
    assertThat(events(sale))
        .containsExactlyInAnyOrder(EventType.COUPON_CREATED, EventType.COUPON_EXTENDED);
    List<Row> rows = rows();
    assertThat(engine.coupons().changeEnd(sale, day(20)).orElseThrow()).isEqualTo(longer);
    assertThat(rows()).as("rows after a repeated call").isEqualTo(rows);

    engine.coupons().changeEnd(sale, day(30)).orElseThrow();
    clock.set(day(29));
    reopen();
    assertExpires(first, 30);
    assertExpires(late, 30);
    assertExpires(issue(sale), 30);
    Order order = checkout(first);
    assertThat(order.discountAmount()).isEqualTo(Money.of(5));
  }

  private Order checkout(IssuedCouponId coupon) {
    UserId holder = find(coupon).userId();
    return engine.orders().checkout(cart(holder, option(10, 1), 1).coupon(coupon)).orElseThrow();
  }

  @Test
  void issuedCouponIsNotExtendedBeyondItsValidityPeriod() {
    CouponId sale = created(SALE.validFor(Duration.ofDays(5)).usableUntil(day(10)));
    IssuedCouponId first = issue(sale);
    clock.set(day(8));
    IssuedCouponId late = issue(sale);
    assertExpires(late, 10);
    engine.coupons().changeEnd(sale, day(12)).orElseThrow();
    assertExpires(late, 12);
    engine.coupons().changeEnd(sale, day(20)).orElseThrow();
    assertExpires(late, 13);
    assertExpires(first, 5);
  }

  @Test
  void couponsWithoutValidityPeriodExpireWithCampaign() {
    CouponId sale = created(SALE.usableUntil(day(730)));
    IssuedCouponId first = issue(sale);
    assertExpires(first, 730);
    engine.coupons().changeEnd(sale, day(1_000)).orElseThrow();
    assertExpires(first, 1_000);

    CouponId ended = created(SALE.usableUntil(day(-1)));
    engine.coupons().changeEnd(ended, day(730)).orElseThrow();
    assertExpires(issue(ended), 730);
  }

  @Test
  void validityPeriodIsKeptWhenEndDateChanges() {
    for (int firstEnd : new int[] {10, 30, 40}) {
      CouponId sale = created(SALE.validFor(Duration.ofDays(30)).usableUntil(day(firstEnd)));
      IssuedCouponId first = issue(sale);
      for (int end : new int[] {firstEnd, 200, 30, 20, 30, 200}) {
        Coupon changed = engine.coupons().changeEnd(sale, day(end)).orElseThrow();
        assertExpires(first, Math.min(30, end));
        assertExpires(issue(sale), Math.min(30, end));
        assertThat(changed.validity()).isEqualTo(Duration.ofDays(30));
      }
    }
  }

  /**
   * Some stored coupons have a validity period that was capped at the campaign's length. The
   * original period is lost, so such a coupon is treated as valid until the campaign ends.
   */
  @Test
  void storedCouponGetsNewEndDateIfValidityEqualsCampaignLength() {
    long id = store.reserveIds(1);
    long tenDays = Duration.ofDays(10).toMillis() * 1_000;
    var row =
        new CouponRow(
            id, 5, 9, 9, tenDays, null, day(10), null, START, START, null, 0, null, 0, day(10),
            null, null);
    store.commit(Changes.builder().insert(Table.COUPONS, row).build());
    engine.coupons().changeEnd(CouponId.of(id), day(200)).orElseThrow();
    assertExpires(issue(CouponId.of(id)), 200);
  }

  @Test
  void shorteningCampaignShortensIssuedCoupons() {
    CouponId sale = created(SALE.validFor(Duration.ofDays(5)));
    IssuedCouponId first = issue(sale);
    IssuedCouponId used = issue(sale);
    Order order = checkout(used);
    Coupon shorter = engine.coupons().changeEnd(sale, day(3)).orElseThrow();
    assertThat(shorter.usableUntil()).isEqualTo(day(3));
    assertThat(shorter.issueUntil()).isEqualTo(day(3));
    reopen();
    assertExpires(first, 3);
    clock.set(day(3));
    Checkout late = cart(find(first).userId(), option(10, 1), 1).coupon(first);
    assertRejected(() -> engine.orders().checkout(late), new CouponExpired(first, day(3)));
    engine.orders().cancel(order.id()).orElseThrow();
    assertThat(find(used).status()).isEqualTo(IssuedCouponStatus.EXPIRED);
  }

  @Test
  void deadlineForIssuingIsKeptUnlessNewEndDateIsEarlier() {
    CouponId sale = created(SALE.issueUntil(day(4)).usableUntil(day(10)));
    assertThat(engine.coupons().changeEnd(sale, day(20)).orElseThrow().issueUntil())
        .isEqualTo(day(4));
    assertThat(engine.coupons().changeEnd(sale, day(2)).orElseThrow().issueUntil())
        .isEqualTo(day(2));
  }

  /** Issued coupons that were imported from another shop can have their own expiry time. */
  @Test
  void customExpiryOfIssuedCouponCanBeShortenedButNotExtended() {
    CouponId sale = created(SALE.usableUntil(day(10)));
    var copied =
        new IssuedCouponRow(
            store.reserveIds(1),
            user(0).value(),
            sale.value(),
            IssuedCouponStatus.ISSUED,
            null,
            day(7),
            START);
    var row = store.queries().find(Table.COUPONS, sale.value());
    store.commit(
        Changes.builder()
            .update(Table.COUPONS, row, row.plus(-1, START))
            .insert(Table.ISSUED_COUPONS, copied)
            .build());
    engine.coupons().changeEnd(sale, day(20)).orElseThrow();
    assertExpires(IssuedCouponId.of(copied.id()), 7);
    engine.coupons().changeEnd(sale, day(6)).orElseThrow();
    assertExpires(IssuedCouponId.of(copied.id()), 6);
  }

  @Test
  void stoppedCampaignIsReopenedByFutureEndDate() {
    CouponId sale = created(SALE.validFor(Duration.ofDays(5)));
    IssuedCouponId first = issue(sale);
    clock.set(day(1));
    Coupon stopped = engine.coupons().stop(sale).orElseThrow();
    assertExpires(first, 1);
    clock.set(day(2));
    assertThat(engine.coupons().changeEnd(sale, START).orElseThrow())
        .as("stopped once more, by an end that has passed")
        .isEqualTo(stopped);
    engine.coupons().changeEnd(sale, day(9)).orElseThrow();
    assertExpires(first, 5);
    assertThat(find(first).status()).isEqualTo(IssuedCouponStatus.ISSUED);
    assertExpires(issue(sale), 7);
    Coupon over = engine.coupons().changeEnd(sale, START).orElseThrow();
    assertThat(over.usableUntil()).as("an end that has passed means now").isEqualTo(day(2));
    assertExpires(first, 2);
    assertThat(events(sale))
        .filteredOn(type -> type == EventType.COUPON_STOPPED)
        .as("stops")
        .hasSize(2);
    CouponId unknown = CouponId.of(Long.MAX_VALUE);
    assertRejected(() -> engine.coupons().changeEnd(unknown, day(9)), new CouponNotFound(unknown));
  }

  /**
   * The coupon is issued after {@code changeEnd} has read the issued coupons, but before it commits
   * the new end.
   */
  @Test
  void concurrentlyIssuedCouponGetsNewEndDate() {
    for (int end : new int[] {20, 5}) {
      CouponId sale = created(SALE.usableUntil(day(10)));
      issue(sale);
      var interleaving = new InterleavingStore(store);
      interleaving.beforeNextCommit(() -> issue(sale));
      engine(interleaving, clock).coupons().changeEnd(sale, day(end)).orElseThrow();
      assertThat(StoreInvariants.rows(store.queries(), Table.ISSUED_COUPONS))
          .filteredOn(issued -> issued.couponId() == sale.value())
          .hasSize(2)
          .allSatisfy(issued -> assertThat(issued.expiredAt()).isEqualTo(day(end)));
    }
  }

  /** The end date that is set last must apply to both the campaign and its issued coupons. */
  @Test
  void lastChangeWinsWhenEndDateIsChangedConcurrently() {
    CouponId sale = created(SALE.usableUntil(day(10)));
    IssuedCouponId first = issue(sale);
    var interleaving = new InterleavingStore(store);
    interleaving.beforeNextCommit(
        () ->
            interleaving.beforeNextCommit(
                () -> engine.coupons().changeEnd(sale, day(20)).orElseThrow()));
    engine(interleaving, clock).coupons().changeEnd(sale, day(5)).orElseThrow();
    assertThat(engine.coupons().find(sale).orElseThrow().usableUntil()).isEqualTo(day(20));
    assertExpires(first, 20);
  }

  @Test
  void endDateCanBeChangedAfterPreviousChangeCrashed() {
    CouponId sale = created(SALE.usableUntil(day(10)));
    IssuedCouponId first = issue(sale);
    engine.coupons().changeEnd(sale, day(5)).orElseThrow();
    OrderingEngine crashing = engine(new CrashingStore(store, 1), clock);
    assertThatThrownBy(() -> crashing.coupons().changeEnd(sale, day(20)))
        .hasStackTraceContaining("the process has died");
    assertExpires(first, 5);
    engine.coupons().changeEnd(sale, day(30)).orElseThrow();
    assertExpires(first, 30);
  }

  /**
   * A store that simulates a process crash: after a given number of commits, every commit throws.
   */
  private static final class CrashingStore extends SeededBugStore {
    private int commits;

    CrashingStore(OrderingStore store, int commits) {
      super(store);
      this.commits = commits;
    }

    @Override
    public void commit(Changes changes) {
      if (commits-- <= 0) {
        throw new IllegalStateException("the process has died");
      }
      store().commit(changes);
    }
  }

  @Test
  void retryCompletesEndDateChangeAfterCrash() {
    for (int end : new int[] {20, 5}) {
      for (int commits = 0; commits < 2; commits++) {
        CouponId sale = created(SALE.usableUntil(day(10)));
        IssuedCouponId first = issue(sale);
        OrderingEngine crashing = engine(new CrashingStore(store, commits), clock);
        assertThatThrownBy(() -> crashing.coupons().changeEnd(sale, day(end)))
            .hasStackTraceContaining("the process has died");
        engine.coupons().changeEnd(sale, day(end)).orElseThrow();
        assertThat(engine.coupons().find(sale).orElseThrow().usableUntil()).isEqualTo(day(end));
        assertExpires(first, end);
      }
    }
  }

  @Test
  @Tag("storage")
  void stoppedIssuingSurvivesReleasedClaimsAndKeepsHeldCouponsUsable() {
    CouponId coupon = coupon(100, 5);
    ProductOptionId mug = option(1_000, 9);
    UserId holder = user(1_000);
    IssuedCouponId held = engine.coupons().issue(coupon, holder).orElseThrow().id();
    UserId leaver = user(1_000);
    OrderId abandoned =
        engine.orders().place(cart(leaver, mug, 1).claimCoupon(coupon)).orElseThrow().id();
    OrderId open =
        engine.orders().place(cart(user(1_000), mug, 1).claimCoupon(coupon)).orElseThrow().id();
    var closed = new CouponNotOpen(coupon, null, Instant.EPOCH);

    assertThat(engine.coupons().stopIssuing(coupon).orElseThrow().hasStoppedIssuing()).isTrue();
    engine.orders().cancel(abandoned).orElseThrow();

    assertRejected(() -> engine.coupons().issue(coupon, leaver), closed);
    assertRejected(
        () -> engine.orders().checkout(cart(leaver, mug, 1).claimCoupon(coupon)), closed);
    assertThat(
            engine
                .orders()
                .checkout(cart(holder, mug, 1).coupon(held))
                .orElseThrow()
                .discountAmount())
        .isEqualTo(Money.of(100));
    assertThat(engine.orders().pay(open).orElseThrow().discountAmount()).isEqualTo(Money.of(100));
  }

  @Test
  void nothingResumesIssuing() {
    UserId late = user(0);
    for (Instant end : List.of(Instant.EPOCH, START, START.plusSeconds(60))) {
      Coupon created =
          engine.coupons().create(NewCoupon.percent(5, 1).usableUntil(end)).orElseThrow();
      CouponId coupon = created.id();
      assertThat(created.hasStoppedIssuing()).isFalse();

      engine.coupons().stopIssuing(coupon).orElseThrow();
      List<Row> stopped = rows();
      engine.coupons().stopIssuing(coupon).orElseThrow();
      assertThat(rows()).as("rows after a repeat").isEqualTo(stopped);
      engine.coupons().stop(coupon).orElseThrow();
      engine.coupons().changeEnd(coupon, START.plusSeconds(600)).orElseThrow();
      engine.coupons().addQuantity(coupon, 5).orElseThrow();

      try (OrderingEngine slow = engine(store, new ContractClock(START.minusSeconds(30)))) {
        assertRejected(
            () -> slow.coupons().issue(coupon, late),
            new CouponNotOpen(coupon, null, Instant.EPOCH));
      }
    }
    var unknown = CouponId.of(987_654_321);
    assertRejected(() -> engine.coupons().stopIssuing(unknown), new CouponNotFound(unknown));
  }
}

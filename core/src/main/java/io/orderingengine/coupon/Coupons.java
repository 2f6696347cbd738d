package io.orderingengine.coupon;

import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Coupons in limited numbers, issued first come, first served, one of each per user. Thread-safe.
 *
 * <p>A method with an idempotency key may also be rejected with {@link KeyReused}, which is checked
 * first.
 */
public interface Coupons {
  /** Creates a coupon that can then be issued to users. Rejections: {@link ExternalIdTaken}. */
  Outcome<Coupon> create(NewCoupon coupon);

  /** {@link #create(NewCoupon)} under an idempotency key. */
  Outcome<Coupon> create(NewCoupon coupon, String key);

  /**
   * Issues a coupon to a user.
   *
   * <p>Rejections, in the order in which they are checked: {@link CouponNotFound}, {@link
   * UserNotFound}, {@link CouponAlreadyIssued}, {@link CouponNotOpen}, {@link CouponSoldOut}.
   */
  Outcome<IssuedCoupon> issue(CouponId couponId, UserId userId);

  /** {@link #issue(CouponId, UserId)} under an idempotency key. */
  Outcome<IssuedCoupon> issue(CouponId couponId, UserId userId, String key);

  /**
   * {@link #issue(CouponId, UserId)} without blocking the caller. An invalid argument is thrown at
   * once; any later failure completes the stage.
   *
   * @throws UnsupportedOperationException if the store joins the transaction of the calling thread
   */
  CompletionStage<Outcome<IssuedCoupon>> issueAsync(CouponId couponId, UserId userId);

  /** {@link #issueAsync(CouponId, UserId)} under an idempotency key. */
  CompletionStage<Outcome<IssuedCoupon>> issueAsync(CouponId couponId, UserId userId, String key);

  /**
   * Changes how many coupons can still be issued.
   *
   * <p>Rejections: {@link CouponNotFound}, {@link AmountOutOfRange}.
   *
   * @param coupons the difference: positive to add, negative to take back, not zero. If fewer are
   *     left, all of them are taken back.
   */
  Outcome<Coupon> addQuantity(CouponId id, long coupons);

  /** {@link #addQuantity(CouponId, long)} under an idempotency key. */
  Outcome<Coupon> addQuantity(CouponId id, long coupons, String key);

  /**
   * Renames a coupon, also for those who hold it. Giving it the same name again changes nothing.
   *
   * <p>Rejections: {@link CouponNotFound}.
   *
   * @param name the name to show to customers, 1 to 255 characters
   */
  Outcome<Coupon> rename(CouponId id, String name);

  /**
   * Changes the time from which a coupon can no longer be used: a campaign is extended or ends
   * earlier. A coupon without an end gets one, and one that has ended can be used again. Repeating
   * the call changes nothing.
   *
   * <ul>
   *   <li>A coupon that could be issued until its old end can be issued until the new one.
   *   <li>Issued coupons expire at the new end at the latest. Those that the old end had cut short
   *       last until the new end, or for their {@linkplain NewCoupon#validFor validity} if they
   *       have one and it is shorter.
   *   <li>Orders that have used one keep their discount.
   * </ul>
   *
   * <p>The call updates each issued coupon of this coupon, so it takes a while if there are very
   * many. In a transaction of the application, they stay locked until it ends. If the call fails,
   * the coupon may have the new end already, but not all that were issued: call it again.
   *
   * <p>Rejections: {@link CouponNotFound}.
   *
   * @param usableUntil the new end. One that has passed {@linkplain #stop stops} the coupon now.
   */
  Outcome<Coupon> changeEnd(CouponId id, Instant usableUntil);

  /**
   * Stops a coupon: it can no longer be issued, and those that were issued expire now. This is a
   * {@linkplain #changeEnd change of its end} to this moment: it takes as long, and if it fails,
   * call it again. To end only the issuing, take back the rest with {@link #addQuantity(CouponId,
   * long)}.
   *
   * <p>Rejections: {@link CouponNotFound}.
   */
  Outcome<Coupon> stop(CouponId id);

  /** The coupon with this id. */
  Optional<Coupon> find(CouponId id);

  /** The issued coupon with this id. */
  Optional<IssuedCoupon> findIssued(IssuedCouponId id);

  /** The user's copy of this coupon, if it was issued to the user. */
  Optional<IssuedCoupon> findIssued(CouponId couponId, UserId userId);

  /** The coupon with this external id. */
  Optional<Coupon> findByExternalId(String externalId);

  /** One page of all coupons, ordered by creation time. */
  Page<Coupon> page(PageRequest request);

  /** One page of the coupons issued to a user, ordered by the time of issue. */
  Page<IssuedCoupon> issuedTo(UserId userId, PageRequest request);

  /** One page of the coupons in a status that were issued to a user. */
  Page<IssuedCoupon> issuedTo(UserId userId, IssuedCouponStatus status, PageRequest request);

  /** Returns one page of a coupon's issued coupons, used or not, ordered by the time of issue. */
  default Page<IssuedCoupon> holders(CouponId couponId, PageRequest request) {
    throw new UnsupportedOperationException("these coupons cannot list their holders");
  }
}

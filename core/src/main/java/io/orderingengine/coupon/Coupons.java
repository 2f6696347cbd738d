package io.orderingengine.coupon;

import io.orderingengine.catalog.ProductNotFound;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.AmountOutOfRange;
import io.orderingengine.value.ExternalIdTaken;
import io.orderingengine.value.KeyReused;
import io.orderingengine.value.Outcome;
import io.orderingengine.value.Page;
import io.orderingengine.value.PageRequest;
import io.orderingengine.value.SearchText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Creates coupons and issues them to users. A coupon has a limited quantity and is issued first
 * come, first served, at most once per user. Thread-safe.
 *
 * <p>A method that takes an idempotency key can also return the rejection {@link KeyReused}, which
 * takes precedence over its other rejections.
 *
 * <p>Only the engine implements this interface, and any version may add methods.
 */
public interface Coupons {
  // Creating and issuing

  /**
   * Creates a coupon that can then be issued to users.
   *
   * <p>Rejections: {@link ExternalIdTaken}, {@link ProductNotFound}.
   */
  Outcome<Coupon> create(NewCoupon coupon);

  /**
   * Creates a coupon like {@link #create(NewCoupon)}, with an idempotency key.
   *
   * @param key identifies the request, so that a retry takes effect once. It is not a note; orders,
   *     payments, balances and the catalog store notes through {@code withReason}
   */
  Outcome<Coupon> create(NewCoupon coupon, String key);

  /**
   * Issues a coupon to a user.
   *
   * <p>Rejections, in the order in which they are checked: {@link CouponNotFound}, {@link
   * UserNotFound}, {@link CouponAlreadyIssued}, {@link CouponNotOpen}, {@link CouponSoldOut}.
   */
  Outcome<IssuedCoupon> issue(CouponId couponId, UserId userId);

  /**
   * Issues a coupon like {@link #issue(CouponId, UserId)}, with an idempotency key.
   *
   * @param key identifies the request, so that a retry takes effect once. It is not a note; orders,
   *     payments, balances and the catalog store notes through {@code withReason}
   */
  Outcome<IssuedCoupon> issue(CouponId couponId, UserId userId, String key);

  // Finding campaigns

  /** Returns the coupon with the given id, or empty if there is none. */
  Optional<Coupon> find(CouponId id);

  /** Returns the coupon with the given external id, or empty if there is none. */
  Optional<Coupon> findByExternalId(String externalId);

  /** Returns one page of all coupons, ordered by creation time. */
  Page<Coupon> page(PageRequest request);

  /**
   * Returns the products that a coupon discounts, or empty if there is no such coupon. An ordinary
   * coupon has {@link CouponProducts#ALL}.
   */
  Optional<CouponProducts> products(CouponId id);

  /**
   * Returns the coupons whose external id equals {@code text}, ignoring {@linkplain
   * SearchText#foldId case and surrounding spaces}.
   *
   * @param text 1 to 255 characters, not blank
   */
  List<Coupon> searchByExternalId(String text);

  // Finding issued coupons

  /** Returns one page of the coupons issued to a user, ordered by issue time. */
  Page<IssuedCoupon> issuedTo(UserId userId, PageRequest request);

  /** Returns one page of a user's issued coupons that have the given status. */
  Page<IssuedCoupon> issuedTo(UserId userId, IssuedCouponStatus status, PageRequest request);

  /**
   * Returns the issued coupon with the given id, or empty if there is none. A claimed coupon that
   * its unpaid order has given up is expired, and the other queries omit it.
   */
  Optional<IssuedCoupon> findIssued(IssuedCouponId id);

  /** Returns the user's issued coupon, or empty if the coupon was not issued to that user. */
  Optional<IssuedCoupon> findIssued(CouponId couponId, UserId userId);

  /** Returns one page of the issued coupons of a campaign, used or not, ordered by issue time. */
  Page<IssuedCoupon> holders(CouponId couponId, PageRequest request);

  // Changing a campaign

  /**
   * Changes how many coupons can still be issued.
   *
   * <p>Rejections: {@link CouponNotFound}, {@link AmountOutOfRange}, {@link TooFewCoupons}.
   *
   * @param coupons the difference: positive to add, negative to remove, not zero
   */
  Outcome<Coupon> addQuantity(CouponId id, long coupons);

  /**
   * Changes the quantity like {@link #addQuantity(CouponId, long)}, with an idempotency key.
   *
   * @param key identifies the request, so that a retry takes effect once. It is not a note; orders,
   *     payments, balances and the catalog store notes through {@code withReason}
   */
  Outcome<Coupon> addQuantity(CouponId id, long coupons, String key);

  /**
   * Changes a coupon's end time, to extend or shorten the campaign. You can also set an end time on
   * a coupon that has none, or reactivate a coupon that has ended. Repeating the call has no
   * effect.
   *
   * <ul>
   *   <li>If issuing was due to end at the old end time, it now ends at the new end time.
   *   <li>Issued coupons expire no later than the new end time.
   *   <li>An issued coupon that was due to expire at the old end time now expires at the new end
   *       time, unless its {@linkplain NewCoupon#validFor validity period} ends first.
   *   <li>Orders that have already used the coupon keep their discount.
   * </ul>
   *
   * <p>The call updates every issued coupon, so it can be slow for a large campaign. If the call
   * joins your transaction, the issued coupons stay locked until that transaction ends. If the call
   * fails, some issued coupons may still have the old expiry; repeat the call to update them.
   *
   * <p>Rejections: {@link CouponNotFound}.
   *
   * @param usableUntil the new end time. A time in the past {@linkplain #stop stops} the coupon
   *     now.
   */
  Outcome<Coupon> changeEnd(CouponId id, Instant usableUntil);

  /**
   * Renames a coupon. Coupons already issued to users also get the new name. Setting the same name
   * again has no effect.
   *
   * <p>Rejections: {@link CouponNotFound}.
   *
   * @param name the name to show to customers, 1 to 255 characters
   */
  Outcome<Coupon> rename(CouponId id, String name);

  /**
   * Changes or clears a coupon's external id, such as its code. The old value becomes free for
   * another coupon. Issued coupons and orders are not affected. Setting the same value again has no
   * effect.
   *
   * <p>Rejections: {@link CouponNotFound}, {@link ExternalIdTaken}.
   *
   * <p>The change emits an event with the subtype {@code COUPON_RENAMED}.
   *
   * @param externalId 1 to 255 characters, or null to clear the external id
   * @throws UnsupportedOperationException if a custom store cannot replace keys
   */
  Outcome<Coupon> changeExternalId(CouponId id, @Nullable String externalId);

  // Ending a campaign

  /**
   * Stops issuing a coupon for good. Issuing or claiming it then gets {@link CouponNotOpen},
   * whatever quantity remains, is added, or is released by unpaid orders. {@link #changeEnd} does
   * not resume issuing. Coupons that users hold stay usable, and unpaid orders keep theirs.
   * Repeating the call has no effect.
   *
   * <p>Rejections: {@link CouponNotFound}.
   *
   * <p>The change emits an event with the subtype {@code COUPON_END_CHANGED}.
   *
   * @see Coupon#hasStoppedIssuing
   */
  Outcome<Coupon> stopIssuing(CouponId id);

  /**
   * Stops a coupon: it can no longer be issued, and all issued coupons expire now. This is
   * equivalent to calling {@link #changeEnd} with the current time, so it can be slow for a large
   * campaign and must be repeated if it fails.
   *
   * <p>To keep the issued coupons usable, call {@link #stopIssuing} instead.
   *
   * <p>Rejections: {@link CouponNotFound}.
   */
  Outcome<Coupon> stop(CouponId id);
}

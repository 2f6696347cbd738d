package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code coupon_claim}: a coupon that was issued together with an unpaid order. If that
 * order gives it up unpaid, the claim is released: the coupon's quantity rises, and the issued
 * coupon loses its time of use but stays {@code USED}, so that no process can use it. Issuing it to
 * the same user again reuses both rows.
 *
 * @param orderId the order that can release the claim, or null
 * @param releasedAt when the claim was released, or null while the user holds the coupon
 * @param createdAt when the coupon was last issued to the user, which starts its validity period
 */
public record CouponClaimRow(
    long id,
    @Column(KEY) long issuedCouponId,
    long couponId,
    @Column(STATE) @Nullable Long orderId,
    @Column(STATE) @Nullable Instant releasedAt,
    @Column(STATE) Instant createdAt)
    implements Row {
  /** Returns a copy that is released. */
  public CouponClaimRow released(Instant at) {
    return new CouponClaimRow(id, issuedCouponId, couponId, null, at, createdAt);
  }

  /** Returns a copy that the user holds again: for an unpaid order, or for good if that is null. */
  public CouponClaimRow renewed(@Nullable Long unpaidOrder) {
    return new CouponClaimRow(id, issuedCouponId, couponId, unpaidOrder, null, createdAt);
  }
}

package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;

import java.time.Instant;

/**
 * A row of {@code coupon_product}: one entry in a coupon's list of products. The whole list is
 * inserted together with the coupon, and never changes.
 *
 * @param isExcluded whether the coupon is for all products except the listed ones; the same in all
 *     rows of a coupon
 */
public record CouponProductRow(
    long id,
    @Column(KEY) long couponId,
    @Column(KEY) long productId,
    boolean isExcluded,
    Instant createdAt)
    implements Row {}

package io.orderingengine.spi;

import static io.orderingengine.spi.Column.Kind.KEY;
import static io.orderingengine.spi.Column.Kind.STATE;

import io.orderingengine.coupon.IssuedCouponStatus;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code issued_coupon}: a coupon issued to a user. The stored status is {@code ISSUED} or
 * {@code USED}.
 */
public record IssuedCouponRow(
    long id,
    @Column(KEY) long userId,
    @Column(KEY) long couponId,
    @Column(STATE) IssuedCouponStatus status,
    @Column(STATE) @Nullable Instant usedAt,
    @Column(isCorrectable = true) Instant expiredAt,
    Instant createdAt)
    implements Row {
  /** Returns a copy with the given status and time of use. */
  public IssuedCouponRow with(IssuedCouponStatus next, @Nullable Instant usedAt) {
    return new IssuedCouponRow(id, userId, couponId, next, usedAt, expiredAt, createdAt);
  }

  /** Returns a copy with the given expiry time. */
  public IssuedCouponRow expiringAt(Instant end) {
    return new IssuedCouponRow(id, userId, couponId, status, usedAt, end, createdAt);
  }
}

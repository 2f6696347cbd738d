package io.orderingengine.coupon;

import io.orderingengine.support.CouponEndEncoding;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The coupon's issue period has not started or has ended.
 *
 * @param couponId the coupon
 * @param issueFrom when issuing begins, or null if there is no start
 * @param issueUntil when issuing ends, or null if there is no end; the epoch after {@link
 *     Coupons#stopIssuing}
 */
public record CouponNotOpen(
    CouponId couponId, @Nullable Instant issueFrom, @Nullable Instant issueUntil)
    implements Rejection {
  @Override
  public String code() {
    return "COUPON_NOT_OPEN";
  }

  @Override
  public Kind kind() {
    return Kind.CONFLICT;
  }

  @Override
  public String message() {
    if (CouponEndEncoding.isClosed(issueUntil)) {
      return "Coupon %s is no longer issued; order without it.".formatted(couponId);
    }
    String from = issueFrom == null ? "" : " from " + issueFrom;
    String until = issueUntil == null ? "" : " until " + issueUntil;
    return "Coupon %s can only be issued%s%s; request it within that time."
        .formatted(couponId, from, until);
  }
}

package io.orderingengine.internal.command.coupon;

import io.orderingengine.coupon.CouponAlreadyIssued;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotFound;
import io.orderingengine.coupon.CouponNotOpen;
import io.orderingengine.coupon.CouponSoldOut;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.Fingerprint;
import io.orderingengine.internal.command.IdempotentCommand;
import io.orderingengine.internal.command.RowConverter;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import java.time.Instant;

/** Issues a coupon to a user. Each user can receive a coupon only once. */
public record IssueCoupon(CouponId couponId, UserId userId)
    implements IdempotentCommand<IssuedCoupon> {
  @Override
  public String kind() {
    return "issue";
  }

  @Override
  public long scope() {
    return userId.value();
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    fingerprint.number(couponId.value());
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder()
        .row(Table.COUPONS, couponId.value())
        .row(Table.USERS, userId.value())
        .row(issuedCouponKey())
        .build();
  }

  /** Returns the unique key of the coupon issued to this user. */
  public UniqueKey<IssuedCouponRow> issuedCouponKey() {
    return Table.ISSUED_COUPONS.key(userId.value(), couponId.value());
  }

  @Override
  public Decision<IssuedCoupon> decide(DecisionContext context) {
    CouponRow coupon = context.find(Table.COUPONS, couponId.value());
    if (coupon == null) {
      return Decision.reject(new CouponNotFound(couponId));
    }
    if (context.find(Table.USERS, userId.value()) == null) {
      return Decision.reject(new UserNotFound(userId));
    }
    Instant now = context.now();
    IssuedCouponRow held = context.find(issuedCouponKey());
    if (held != null) {
      return Decision.reject(new CouponAlreadyIssued(RowConverter.issuedCoupon(held, coupon, now)));
    }
    if (!isOpen(coupon, now)) {
      return Decision.reject(new CouponNotOpen(couponId, coupon.issueFrom(), coupon.issueUntil()));
    }
    if (coupon.quantity() == 0) {
      return Decision.reject(new CouponSoldOut(couponId));
    }
    return issue(coupon, context);
  }

  private static boolean isOpen(CouponRow coupon, Instant now) {
    Instant from = coupon.issueFrom();
    Instant until = coupon.issueUntil();
    return (from == null || !now.isBefore(from)) && (until == null || now.isBefore(until));
  }

  private Decision<IssuedCoupon> issue(CouponRow coupon, DecisionContext context) {
    Instant now = context.now();
    var issued =
        new IssuedCouponRow(
            context.nextId(),
            userId.value(),
            coupon.id(),
            IssuedCouponStatus.ISSUED,
            null,
            RowConverter.effectiveExpiry(now.plus(coupon.validity()), coupon),
            now);
    context.update(Table.COUPONS, coupon, coupon.plus(-1, now));
    context.insert(Table.ISSUED_COUPONS, issued);
    context.emit(EventType.COUPON_ISSUED, issued.id(), issued.userId(), 0);
    return context.accept(RowConverter.issuedCoupon(issued, coupon, now), issued.id());
  }

  @Override
  public IssuedCoupon read(StoreQueries queries, long resultId, Instant now) {
    IssuedCouponRow issued = requireVisible(queries.find(Table.ISSUED_COUPONS, resultId));
    return RowConverter.issuedCoupon(
        issued, requireVisible(queries.find(Table.COUPONS, issued.couponId())), now);
  }
}

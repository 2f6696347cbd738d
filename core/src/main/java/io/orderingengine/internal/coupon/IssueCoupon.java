package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.CouponAlreadyIssued;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponNotFound;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import io.orderingengine.user.UserId;
import io.orderingengine.user.UserNotFound;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Issues a coupon to a user. Each user can hold a coupon only once. */
record IssueCoupon(CouponId couponId, UserId userId) implements IdempotentCommand<IssuedCoupon> {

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
  public boolean isNewDemand() {
    return true;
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
  UniqueKey<IssuedCouponRow> issuedCouponKey() {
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
    IssuedCouponRow earlier = context.find(issuedCouponKey());
    CouponClaimRow claim = null;
    if (earlier != null && CouponIssuer.mayBeReleased(earlier)) {
      RowIds found =
          context
              .later()
              .lookUp(
                  "claim",
                  queries -> claimOf(earlier, queries),
                  ids -> RowKeys.builder().rows(Table.COUPON_CLAIMS, ids).build());
      if (found == null) {
        return Decision.needsRows();
      }
      claim = found.isEmpty() ? null : context.find(Table.COUPON_CLAIMS, found.get(0));
    }
    return issue(new CouponIssuer(coupon, userId.value(), earlier, claim, context), context);
  }

  /** Finds the claim with a query, because its key is known only after the first read. */
  private static RowIds claimOf(IssuedCouponRow issued, StoreQueries queries) {
    CouponClaimRow claim = CouponIssuer.claimOf(issued.id(), queries);
    return claim == null ? RowIds.of() : RowIds.of(claim.id());
  }

  private static Decision<IssuedCoupon> issue(CouponIssuer issuer, DecisionContext context) {
    IssuedCouponRow held = issuer.held();
    Rejection rejection =
        held == null
            ? issuer.checkAvailable()
            : new CouponAlreadyIssued(
                CouponConverter.issuedCoupon(held, issuer.coupon(), context.now()));
    if (rejection != null) {
      return Decision.reject(rejection);
    }
    IssuedCouponRow issued = issuer.draft();
    issuer.issue(issued, null);
    return Decision.accept(
        context, CouponConverter.issuedCoupon(issued, issuer.coupon(), context.now()), issued.id());
  }

  @Override
  public IssuedCoupon read(StoreQueries queries, long resultId, Instant now) {
    return requireVisible(readAll(queries, RowIds.of(resultId), now).get(resultId));
  }

  @Override
  public Map<Long, IssuedCoupon> readAll(StoreQueries queries, RowIds resultIds, Instant now) {
    List<IssuedCouponRow> issued = queries.find(Table.ISSUED_COUPONS, resultIds);
    Map<Long, CouponRow> coupons =
        queries.find(Table.COUPONS, RowIds.of(issued, IssuedCouponRow::couponId)).stream()
            .collect(Collectors.toMap(CouponRow::id, coupon -> coupon));
    return issued.stream()
        .collect(
            Collectors.toMap(
                IssuedCouponRow::id,
                row ->
                    CouponConverter.issuedCoupon(
                        row, requireVisible(coupons.get(row.couponId())), now)));
  }
}

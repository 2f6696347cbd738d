package io.orderingengine.internal.coupon;

import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.internal.engine.gateway.FilteredPage;
import io.orderingengine.internal.engine.gateway.QueryGateway;
import io.orderingengine.spi.CouponClaimRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Hides the issued coupons whose claims were released, because their users no longer hold them. */
final class HeldCouponReader {
  private HeldCouponReader() {}

  static @Nullable IssuedCouponRow orNull(@Nullable IssuedCouponRow row, StoreQueries queries) {
    return row == null ? null : among(List.of(row), queries).findAny().orElse(null);
  }

  /** Shows a released coupon as expired, because its order and its event still refer to its id. */
  static @Nullable IssuedCouponRow orExpired(@Nullable IssuedCouponRow row, StoreQueries queries) {
    if (row == null || !CouponIssuer.mayBeReleased(row)) {
      return row;
    }
    CouponClaimRow claim = CouponIssuer.claimOf(row.id(), queries);
    Instant releasedAt = claim == null ? null : claim.releasedAt();
    return releasedAt == null
        ? row
        : row.with(IssuedCouponStatus.ISSUED, null).expiringAt(releasedAt);
  }

  static QueryGateway.PageQuery<IssuedCouponRow> of(
      QueryGateway.PageQuery<IssuedCouponRow> stored) {
    return (queries, keyset) ->
        FilteredPage.fill(
            keyset, next -> stored.rows(queries, next), row -> row, rows -> among(rows, queries));
  }

  private static Stream<IssuedCouponRow> among(List<IssuedCouponRow> rows, StoreQueries queries) {
    RowIds used = RowIds.of(rows.stream().filter(CouponIssuer::mayBeReleased).toList(), Row::id);
    Set<Long> released =
        queries.findByKeys(Table.COUPON_CLAIMS, used).stream()
            .filter(claim -> claim.releasedAt() != null)
            .map(CouponClaimRow::issuedCouponId)
            .collect(Collectors.toSet());
    return rows.stream().filter(row -> !released.contains(row.id()));
  }
}

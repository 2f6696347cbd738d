package io.orderingengine.jdbi.imports;

import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.Table;
import io.orderingengine.support.Require;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Copies a user's issued coupons, and tracks which order used each coupon. Several orders can
 * reference the same coupon if the source shop had a race condition.
 */
final class IssuedCouponCopier {
  /**
   * Maps each issued coupon's id to the id of the order that used the coupon, or to 0 if no order
   * used it.
   */
  private final Map<Long, Long> usedByOrder = new HashMap<>();

  /** The ids of the issued coupons that are referenced by an order, even by a cancelled order. */
  private final Set<Long> referenced = new HashSet<>();

  /** Maps an issued coupon's id to the id of the coupon campaign. */
  private final Map<Long, Long> couponIds = new HashMap<>();

  /** Maps an issued coupon's id to the terms of the coupon campaign. */
  private final Map<Long, CopiedCoupon> terms = new HashMap<>();

  /**
   * Copies the user's issued coupons.
   *
   * @param rows the user's issued coupons
   * @param ordersWithCoupon the user's orders that have a coupon
   * @param coupons the terms of all coupons, by coupon id
   */
  IssuedCouponCopier(
      long userId,
      List<SourceRow> rows,
      List<SourceRow> ordersWithCoupon,
      Map<Long, CopiedCoupon> coupons,
      StatusVocabulary.StatusReader statuses,
      BatchingRowWriter writer) {
    Map<Long, Long> usedBy = new HashMap<>();
    ordersWithCoupon.stream()
        .filter(statuses::isLive)
        .forEach(order -> usedBy.putIfAbsent(order.id("issued_coupon_id"), order.id()));
    ordersWithCoupon.forEach(order -> referenced.add(order.id("issued_coupon_id")));
    Map<Long, Integer> times = new HashMap<>();
    for (SourceRow row : rows) {
      long coupon = row.id("coupon_id");
      if (row.id() == 0 || coupon == 0) {
        row.report(ImportProblem.NO_ID);
        continue;
      }
      CopiedCoupon copied = Objects.requireNonNull(coupons.get(coupon));
      int time = times.merge(coupon, 1, Integer::sum);
      if (time > 1) {
        row.report(ImportProblem.COUPON_TWICE);
      }
      terms.put(row.id(), copied);
      add(
          userId,
          copied.ids().get(time - 1),
          row,
          usedBy.getOrDefault(row.id(), 0L),
          statuses,
          writer);
    }
  }

  private void add(
      long userId,
      long coupon,
      SourceRow row,
      long order,
      StatusVocabulary.StatusReader statuses,
      BatchingRowWriter writer) {
    IssuedCouponStatus status = statuses.read(row, "status", IssuedCouponStatus.class);
    boolean isUsed = order != 0;
    if (isUsed && status == IssuedCouponStatus.ISSUED) {
      row.report(ImportProblem.COUPON_USED);
    } else if (!isUsed
        && !referenced.contains(row.id())
        && status != IssuedCouponStatus.EXPIRED
        && !isUsable(row, status)) {
      row.report(ImportProblem.COUPON_USED_BY_NOBODY);
    }
    Instant created = row.time("created_at", "used_at");
    Instant expires =
        Objects.requireNonNullElseGet(row.time("expired_at"), () -> defaultExpiry(row));
    usedByOrder.put(row.id(), order);
    couponIds.put(row.id(), coupon);
    writer.add(
        Table.ISSUED_COUPONS,
        new IssuedCouponRow(
            row.id(),
            userId,
            coupon,
            isUsed ? IssuedCouponStatus.USED : IssuedCouponStatus.ISSUED,
            isUsed ? row.time("used_at", "created_at") : null,
            isUsed || isUsable(row, status) ? expires : created,
            created));
  }

  /**
   * Returns the default expiry of an issued coupon, which is the end of its validity period. A
   * coupon without a validity period never expires.
   */
  private Instant defaultExpiry(SourceRow row) {
    long days = Objects.requireNonNull(terms.get(row.id())).validDays();
    return days == 0 || !row.has("created_at")
        ? Require.LAST
        : row.time("created_at", "used_at").plus(days, ChronoUnit.DAYS);
  }

  /**
   * Returns an issued coupon's discount on goods with the given total, or 0 if the user does not
   * hold the coupon.
   */
  long discount(long issuedCoupon, long goods) {
    CopiedCoupon copied = terms.get(issuedCoupon);
    return copied == null ? 0 : copied.discount(goods);
  }

  private static boolean isUsable(SourceRow row, @Nullable IssuedCouponStatus status) {
    return status == IssuedCouponStatus.ISSUED || (status == null && !row.has("used_at"));
  }

  /**
   * Returns the id of an issued coupon's campaign, or 0 if the issued coupon is null or unknown.
   */
  long couponOf(@Nullable Long issuedCoupon) {
    return couponIds.getOrDefault(issuedCoupon, 0L);
  }

  /**
   * Returns whether an order may keep its reference to an issued coupon. The user must hold the
   * coupon, and the order must either be cancelled or be the order that used the coupon.
   */
  boolean mayKeep(long issuedCoupon, long order, boolean isLive) {
    Long usingOrder = usedByOrder.get(issuedCoupon);
    return usingOrder != null && (!isLive || usingOrder == order);
  }
}

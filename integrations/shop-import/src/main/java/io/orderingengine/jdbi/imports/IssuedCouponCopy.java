package io.orderingengine.jdbi.imports;

import io.orderingengine.check.Require;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.Table;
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
 * Copies a user's coupons, and tracks which order used each. After a race condition in the old
 * shop, several orders can have the same coupon.
 */
final class IssuedCouponCopy {
  /** Each copied coupon, with the order that used it, or 0. */
  private final Map<Long, Long> orders = new HashMap<>();

  /** The coupons that any order refers to, including cancelled orders. */
  private final Set<Long> named = new HashSet<>();

  /** The coupon of each copied one. */
  private final Map<Long, Long> couponIds = new HashMap<>();

  /** The terms of each copied coupon. */
  private final Map<Long, CouponTerms> terms = new HashMap<>();

  /**
   * @param rows the coupons of the user
   * @param users the user's orders that have a coupon
   * @param coupons the terms of all coupons of the shop
   */
  IssuedCouponCopy(
      long userId,
      List<OldRow> rows,
      List<OldRow> users,
      Map<Long, CouponTerms> coupons,
      Vocabulary.Reader words,
      RowWriter writer) {
    Map<Long, Long> usedBy = new HashMap<>();
    users.stream()
        .filter(words::isLive)
        .forEach(order -> usedBy.putIfAbsent(order.id("issued_coupon_id"), order.id()));
    users.forEach(order -> named.add(order.id("issued_coupon_id")));
    Map<Long, Integer> times = new HashMap<>();
    for (OldRow row : rows) {
      long coupon = row.id("coupon_id");
      if (row.id() == 0 || coupon == 0) {
        row.report(Problem.NO_ID);
        continue;
      }
      CouponTerms its = Objects.requireNonNull(coupons.get(coupon));
      int time = times.merge(coupon, 1, Integer::sum);
      if (time > 1) {
        row.report(Problem.COUPON_TWICE);
      }
      terms.put(row.id(), its);
      add(userId, its.ids().get(time - 1), row, usedBy.getOrDefault(row.id(), 0L), words, writer);
    }
  }

  private void add(
      long userId, long coupon, OldRow row, long order, Vocabulary.Reader words, RowWriter writer) {
    IssuedCouponStatus status = words.read(row, "status", IssuedCouponStatus.class);
    boolean isUsed = order != 0;
    if (isUsed && status == IssuedCouponStatus.ISSUED) {
      row.report(Problem.COUPON_USED);
    } else if (!isUsed
        && !named.contains(row.id())
        && status != IssuedCouponStatus.EXPIRED
        && !isUsable(row, status)) {
      row.report(Problem.COUPON_USED_BY_NOBODY);
    }
    Instant created = row.time("created_at", "used_at");
    Instant expires = Objects.requireNonNullElseGet(row.time("expired_at"), () -> end(row));
    orders.put(row.id(), order);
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

  /** The expiry of an issued coupon that has none: after the coupon's valid days, or else never. */
  private Instant end(OldRow row) {
    long days = Objects.requireNonNull(terms.get(row.id())).validDays();
    return days == 0 || !row.has("created_at")
        ? Require.LAST
        : row.time("created_at", "used_at").plus(days, ChronoUnit.DAYS);
  }

  /** Returns an issued coupon's discount on these goods, or 0 if the user does not hold it. */
  long discount(long issuedCoupon, long goods) {
    CouponTerms its = terms.get(issuedCoupon);
    return its == null ? 0 : its.discount(goods);
  }

  private static boolean isUsable(OldRow row, @Nullable IssuedCouponStatus status) {
    return status == IssuedCouponStatus.ISSUED || (status == null && !row.has("used_at"));
  }

  /** Returns the coupon of a copied issued coupon, or 0 for none. */
  long couponOf(@Nullable Long issuedCoupon) {
    return couponIds.getOrDefault(issuedCoupon, 0L);
  }

  /** Whether an order may keep its coupon: it is the order that used it, or it was cancelled. */
  boolean has(long issuedCoupon, long order, boolean isLive) {
    Long user = orders.get(issuedCoupon);
    return user != null && (!isLive || user == order);
  }
}

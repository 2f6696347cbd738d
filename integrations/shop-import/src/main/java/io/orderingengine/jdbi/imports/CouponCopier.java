package io.orderingengine.jdbi.imports;

import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.imports.StatusVocabulary.Discount;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.Table;
import io.orderingengine.support.CouponEndEncoding;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Copies coupons, that is, the discount campaigns from which users' coupons are issued.
 *
 * @param terms receives the terms of each copied coupon
 */
record CouponCopier(
    SourceShopReader shop,
    StatusVocabulary.StatusReader statuses,
    Map<Long, CopiedCoupon> terms,
    BatchingRowWriter writer,
    ImportIdGenerator ids) {
  private static final long MAX_DAYS = 36_525;
  private static final long WHOLE = 100;
  private static final long UNLIMITED = 1_000_000_000;

  /** Copies every coupon that exists in the source shop or that a user still holds. */
  void run() {
    try (SourceRowCursor coupons = shop.byId(Table.COUPONS);
        SourceRowCursor holders = shop.holders()) {
      coupons.takeAll(0, SourceRowCursor.END, ImportProblem.NO_ID);
      while (SourceRowCursor.lowestOwner(coupons, holders) != SourceRowCursor.END) {
        long id = SourceRowCursor.lowestOwner(coupons, holders);
        add(id, shop.owner(id, Table.COUPONS, coupons), holders.takeAll(id));
      }
    }
  }

  /**
   * Copies a coupon, and creates extra copies of it for users who hold it more than once.
   *
   * @param holders the numbers of users who hold the coupon: the first row counts those who hold it
   *     at least once, the second row those who hold it at least twice, and so on
   */
  private void add(long id, SourceRow coupon, List<SourceRow> holders) {
    if (coupon.isDeleted()) {
      shop.findings().add(ImportProblem.COUPON_DELETED, Table.COUPONS, Long.toString(id));
    }
    long issued = holders.isEmpty() ? 0 : holders.get(0).count("quantity");
    CouponRow row = row(id, coupon.text("external_id"), quantityLeft(coupon), issued, coupon);
    writer.add(Table.COUPONS, row);
    List<Long> all = new ArrayList<>(List.of(id));
    for (SourceRow again : holders.subList(Math.min(1, holders.size()), holders.size())) {
      all.add(ids.derivedFrom(again.id()));
      writer.add(
          Table.COUPONS,
          row(ids.derivedFrom(again.id()), null, 0, again.count("quantity"), coupon));
    }
    terms.put(id, new CopiedCoupon(row, all, validDays(coupon)));
  }

  private static long quantityLeft(SourceRow coupon) {
    if (coupon.isDeleted()) {
      return 0;
    }
    String column = coupon.has("quantity_left") ? "quantity_left" : "quantity";
    if (!coupon.has(column)) {
      coupon.report(ImportProblem.COUPON_UNLIMITED);
      return UNLIMITED;
    }
    if (coupon.count(column) < 0) {
      coupon.report(ImportProblem.COUPON_BELOW_ZERO, column);
    }
    return Math.max(0, coupon.count(column));
  }

  private CouponRow row(
      long id, @Nullable String externalId, long left, long issued, SourceRow coupon) {
    long percent = percent(coupon);
    long minimum = Math.max(0, coupon.amount("minimum_order"));
    long discount = percent > 0 ? 0 : Math.abs(coupon.amount("discount_price"));
    boolean isFixed = percent == 0 && minimum == 0;
    long highest = percent == 0 ? discount : coupon.amount("highest_discount");
    long days = validDays(coupon);
    Instant end = coupon.isDeleted() ? CouponEndEncoding.CLOSED : coupon.time("usable_until");
    Instant lastIssue =
        statuses.isForSale(coupon) ? coupon.time("issue_until") : CouponEndEncoding.CLOSED;
    return new CouponRow(
            id,
            isFixed ? discount : 0,
            left,
            left + issued,
            0,
            coupon.time("issue_from"),
            lastIssue == null || (end != null && end.isBefore(lastIssue)) ? end : lastIssue,
            externalId,
            coupon.time("created_at", "modified_at"),
            coupon.time("modified_at", "created_at"),
            coupon.text("name"),
            percent,
            isFixed || highest <= 0 ? null : highest,
            minimum,
            end,
            null,
            /* stackLevel= */ null)
        .validFor(
            days > 0 ? Duration.ofDays(days) : end == null ? NewCoupon.DEFAULT_VALIDITY : null);
  }

  private static long validDays(SourceRow coupon) {
    return upTo(MAX_DAYS, "valid_days", coupon);
  }

  /**
   * Reads a number between 0 and {@code max} from the column. If the number is larger, reports a
   * problem and returns 0.
   */
  private static long upTo(long max, String column, SourceRow coupon) {
    long number = coupon.count(column);
    if (number > max) {
      coupon.report(ImportProblem.OUT_OF_RANGE, column);
    }
    return number > max ? 0 : Math.max(0, number);
  }

  /**
   * Returns the discount percentage, or 0 for a fixed discount. Some shops store the percentage in
   * the column for the fixed discount.
   */
  private long percent(SourceRow coupon) {
    Discount type = statuses.read(coupon, "discount_type", Discount.class);
    if (type == Discount.AMOUNT) {
      return 0;
    }
    long percent = coupon.has("percent") ? upTo(WHOLE, "percent", coupon) : percentFromName(coupon);
    return percent == 0 && type != null ? upTo(WHOLE, "discount_price", coupon) : percent;
  }

  /**
   * Infers a percentage discount from the coupon's name. For example, returns 10 if the discount
   * value is 10 and the name contains "10 %". Returns 0 if the name has no such match.
   */
  private static long percentFromName(SourceRow coupon) {
    String name = coupon.text("name");
    String discount = coupon.digits("discount_price");
    boolean isPercent =
        name != null
            && discount.matches("[1-9]\\d?")
            && name.matches(".*(?<!\\d)" + discount + "\\s*%.*");
    return isPercent ? Long.parseLong(discount) : 0;
  }
}

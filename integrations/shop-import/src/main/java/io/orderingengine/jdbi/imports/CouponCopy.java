package io.orderingengine.jdbi.imports;

import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.jdbi.imports.Vocabulary.Discount;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Copies the coupons that can be issued.
 *
 * @param terms receives the terms of each copied coupon
 */
record CouponCopy(
    OldShop shop,
    Vocabulary.Reader words,
    Map<Long, CouponTerms> terms,
    RowWriter writer,
    NewIds ids) {
  private static final long MAX_DAYS = 36_525;
  private static final long WHOLE = 100;
  private static final long UNLIMITED = 1_000_000_000;

  /** Copies every coupon that exists in the old shop or that a user still holds. */
  void run() {
    try (RowCursor coupons = shop.byId(Table.COUPONS);
        RowCursor holders = shop.holders()) {
      coupons.of(0, RowCursor.END, Problem.NO_ID);
      while (RowCursor.first(coupons, holders) != RowCursor.END) {
        long id = RowCursor.first(coupons, holders);
        add(id, shop.owner(id, Table.COUPONS, coupons), holders.of(id));
      }
    }
  }

  /**
   * @param holders one row with the number of users who hold the coupon, one for those who hold it
   *     a second time, and so on
   */
  private void add(long id, OldRow coupon, List<OldRow> holders) {
    if (coupon.isDeleted()) {
      shop.findings().add(Problem.COUPON_DELETED, Table.COUPONS, id);
    }
    long issued = holders.isEmpty() ? 0 : holders.get(0).count("quantity");
    CouponRow row = row(id, coupon.text("external_id"), left(coupon), issued, coupon);
    writer.add(Table.COUPONS, row);
    List<Long> all = new ArrayList<>(List.of(id));
    for (OldRow again : holders.subList(Math.min(1, holders.size()), holders.size())) {
      all.add(ids.beside(again.id()));
      writer.add(
          Table.COUPONS, row(ids.beside(again.id()), null, 0, again.count("quantity"), coupon));
    }
    terms.put(id, new CouponTerms(row, all, validDays(coupon)));
  }

  private static long left(OldRow coupon) {
    if (coupon.isDeleted()) {
      return 0;
    }
    String column = coupon.has("quantity_left") ? "quantity_left" : "quantity";
    if (!coupon.has(column)) {
      coupon.report(Problem.COUPON_UNLIMITED);
      return UNLIMITED;
    }
    if (coupon.count(column) < 0) {
      coupon.report(Problem.COUPON_BELOW_ZERO, column);
    }
    return Math.max(0, coupon.count(column));
  }

  private CouponRow row(
      long id, @Nullable String externalId, long left, long issued, OldRow coupon) {
    long percent = percent(coupon);
    long minimum = Math.max(0, coupon.amount("minimum_order"));
    long discount = percent > 0 ? 0 : Math.abs(coupon.amount("discount_price"));
    boolean isFixed = percent == 0 && minimum == 0;
    long highest = percent == 0 ? discount : coupon.amount("highest_discount");
    long days = validDays(coupon);
    Instant end = coupon.isDeleted() ? Instant.EPOCH : coupon.time("usable_until");
    Instant lastIssue = words.isForSale(coupon) ? coupon.time("issue_until") : Instant.EPOCH;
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
            null)
        .validFor(
            days > 0 ? Duration.ofDays(days) : end == null ? NewCoupon.DEFAULT_VALIDITY : null);
  }

  private static long validDays(OldRow coupon) {
    return upTo(MAX_DAYS, "valid_days", coupon);
  }

  /** Reads a number from 0 to {@code most}. A larger one is reported and read as 0. */
  private static long upTo(long most, String column, OldRow coupon) {
    long number = coupon.count(column);
    if (number > most) {
      coupon.report(Problem.OUT_OF_RANGE, column);
    }
    return number > most ? 0 : Math.max(0, number);
  }

  /** Returns the percentage, or 0. Some shops store it in the column for the fixed discount. */
  private long percent(OldRow coupon) {
    Discount type = words.read(coupon, "discount_type", Discount.class);
    if (type == Discount.AMOUNT) {
      return 0;
    }
    long percent = coupon.has("percent") ? upTo(WHOLE, "percent", coupon) : named(coupon);
    return percent == 0 && type != null ? upTo(WHOLE, "discount_price", coupon) : percent;
  }

  /**
   * Returns the discount as a percentage if the coupon's name says so, such as "10 %"; otherwise 0.
   */
  private static long named(OldRow coupon) {
    String name = coupon.text("name");
    String discount = coupon.digits("discount_price");
    boolean isPercent =
        name != null
            && discount.matches("[1-9]\\d?")
            && name.matches(".*(?<!\\d)" + discount + "\\s*%.*");
    return isPercent ? Long.parseLong(discount) : 0;
  }
}

package io.orderingengine.internal.rows;

import io.orderingengine.balance.Balance;
import io.orderingengine.catalog.Product;
import io.orderingengine.catalog.ProductId;
import io.orderingengine.catalog.ProductOption;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockEntry;
import io.orderingengine.coupon.Coupon;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.IssuedCouponStatus;
import io.orderingengine.spi.BalanceRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.IssuedCouponRow;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.ProductRow;
import io.orderingengine.spi.ProductRows;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.UserRow;
import io.orderingengine.user.User;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** Converts rows to the types of the public API. */
public final class RowConverter {
  /**
   * The order in which options were added. Ids only break ties, as each engine has its own block.
   */
  public static final Comparator<ProductOptionRow> OPTION_ORDER =
      Comparator.comparing(ProductOptionRow::createdAt).thenComparingLong(ProductOptionRow::id);

  private RowConverter() {}

  public static User user(UserRow row) {
    return new User(
        UserId.of(row.id()),
        row.name(),
        row.email(),
        row.externalId(),
        row.createdAt(),
        row.modifiedAt());
  }

  public static Balance balance(BalanceRow row) {
    return new Balance(
        UserId.of(row.userId()), Money.of(row.balance()), row.createdAt(), row.modifiedAt());
  }

  public static StockEntry stockEntry(StockAdjustmentRow row) {
    return new StockEntry(row.id(), row.units(), row.orderId(), row.reason(), row.createdAt());
  }

  /** Converts an order item to the stock entry for the units sold. */
  public static StockEntry stockEntry(OrderItemRow row) {
    return new StockEntry(row.id(), -row.quantity(), row.orderId(), null, row.createdAt());
  }

  public static Product product(ProductRows rows) {
    ProductRow row = rows.product();
    return new Product(
        ProductId.of(row.id()),
        row.brand(),
        row.name(),
        row.externalId(),
        row.createdAt(),
        row.modifiedAt(),
        rows.options().stream().sorted(OPTION_ORDER).map(RowConverter::productOption).toList());
  }

  public static ProductOption productOption(ProductOptionRow row) {
    return new ProductOption(
        ProductOptionId.of(row.id()),
        ProductId.of(row.productId()),
        row.optionValue(),
        Money.of(row.price()),
        row.stock(),
        row.onSale(),
        row.externalId(),
        row.createdAt(),
        row.modifiedAt(),
        row.perCustomer(),
        row.limitOptionId() == null ? null : ProductOptionId.of(row.limitOptionId()));
  }

  public static Coupon coupon(CouponRow row) {
    CouponTerms terms = CouponTermsEncoding.decode(row);
    return new Coupon(
        CouponId.of(row.id()),
        terms.amount(),
        row.quantity(),
        row.openingQuantity(),
        row.validity(),
        row.issueFrom(),
        row.issueUntil(),
        row.externalId(),
        row.createdAt(),
        row.modifiedAt(),
        row.name(),
        terms,
        row.usableUntil());
  }

  /**
   * Converts an issued coupon. Its status is EXPIRED if it is unused and has expired by {@code
   * now}.
   */
  public static IssuedCoupon issuedCoupon(IssuedCouponRow row, CouponRow coupon, Instant now) {
    Instant end = effectiveExpiry(row.expiredAt(), coupon);
    boolean late = row.status() == IssuedCouponStatus.ISSUED && isReached(end, now);
    return new IssuedCoupon(
        IssuedCouponId.of(row.id()),
        UserId.of(row.userId()),
        CouponId.of(row.couponId()),
        late ? IssuedCouponStatus.EXPIRED : row.status(),
        row.usedAt(),
        end,
        row.createdAt(),
        coupon.name(),
        CouponTermsEncoding.decode(coupon));
  }

  /** Returns the earlier of an issued coupon's own expiry time and its coupon's end date. */
  public static Instant effectiveExpiry(Instant expiresAt, CouponRow coupon) {
    Instant last = coupon.usableUntil();
    return last != null && last.isBefore(expiresAt) ? last : expiresAt;
  }

  /**
   * Returns whether {@code now} is at or after {@code end}. A null {@code end} is never reached.
   */
  public static boolean isReached(@Nullable Instant end, Instant now) {
    return end != null && !now.isBefore(end);
  }

  public static @Nullable IssuedCouponId issuedCouponId(@Nullable Long id) {
    return id == null ? null : IssuedCouponId.of(id);
  }
}

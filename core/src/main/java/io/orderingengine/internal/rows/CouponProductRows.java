package io.orderingengine.internal.rows;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.coupon.CouponProducts;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.spi.CouponProductRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes and reads a coupon's list of products. Neither the list nor an option's product ever
 * changes, so a decision needs no guard on them.
 */
public final class CouponProductRows {
  private CouponProductRows() {}

  public static void insert(long couponId, CouponProducts products, DecisionContext context) {
    for (ProductId product : products.ids()) {
      context.insert(
          Table.COUPON_PRODUCTS,
          new CouponProductRow(
              context.nextId(), couponId, product.value(), products.excluded(), context.now()));
    }
  }

  /** Reads a coupon's products. An ordinary coupon needs no query. */
  public static CouponProducts read(CouponRow coupon, StoreQueries queries) {
    if (!CouponTermsEncoding.listsProducts(coupon)) {
      return CouponProducts.ALL;
    }
    List<CouponProductRow> rows = queries.couponProducts(coupon.id());
    requireVisible(!rows.isEmpty(), "the products of coupon " + coupon.id());
    return decode(rows);
  }

  /** Converts the rows of one coupon, of which there is at least one. */
  public static CouponProducts decode(List<CouponProductRow> rows) {
    return new CouponProducts(
        rows.stream().map(row -> ProductId.of(row.productId())).toList(), rows.get(0).isExcluded());
  }

  /** Returns the ids of the options that these products include. */
  public static Set<Long> eligible(CouponProducts products, List<ProductOptionRow> options) {
    return options.stream()
        .filter(option -> products.includes(ProductId.of(option.productId())))
        .map(ProductOptionRow::id)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Reads the options of an order. */
  public static List<ProductOptionRow> options(RowIds ids, StoreQueries queries) {
    List<ProductOptionRow> options = queries.find(Table.PRODUCT_OPTIONS, ids);
    requireVisible(options.size() == ids.size(), "the order's products");
    return options;
  }

  /** H2 takes a separate snapshot of each table in an application's transaction. */
  private static void requireVisible(boolean isVisible, String rows) {
    if (!isVisible) {
      throw new HostTransactionLostException(
          new StoreConflictException(rows + " are missing, or newer than the snapshot"));
    }
  }
}

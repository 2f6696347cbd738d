package io.orderingengine.internal.coupon;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.CouponProducts;
import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.engine.command.CachedRows;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.LaterReads;
import io.orderingengine.spi.CouponProductRow;
import io.orderingengine.spi.CouponRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads a coupon's list of products. Neither the list nor an option's product ever
 * changes, so a decision needs no guard on them.
 */
public final class CouponProductRows {
  private CouponProductRows() {}

  /**
   * A coupon's list, with one of its rows as a witness. A deleted coupon's id can be chosen again
   * for another list, but the id of a list's row is never reused. A cached list is therefore valid
   * if the command finds its witness.
   */
  public record Listed(CouponProducts products, CouponProductRow witness, boolean isCached)
      implements CachedRows.Result {
    @Override
    public long subjectId() {
      return witness.couponId();
    }

    @Override
    public Listed cached() {
      return new Listed(products, witness, true);
    }
  }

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
    return CouponTermsEncoding.listsProducts(coupon)
        ? list(coupon.id(), queries).products()
        : CouponProducts.ALL;
  }

  private static Listed list(long couponId, StoreQueries queries) {
    List<CouponProductRow> rows = queries.couponProducts(couponId);
    requireVisible(!rows.isEmpty(), "the products of coupon " + couponId);
    return new Listed(decode(rows), rows.get(rows.size() - 1), false);
  }

  /** Supplies {@link #lookUp} with the coupon's list, if that is cached. */
  public static void anticipate(long couponId, CachedRows cache, LaterReads later) {
    Listed list = cache.result(Listed.class, couponId);
    if (list != null) {
      later.add(
          CouponId.of(couponId),
          list,
          RowKeys.builder().row(Table.COUPON_PRODUCTS, list.witness().id()).build());
    }
  }

  /** Returns the products of a coupon that lists some, or asks for them and returns null. */
  public static @Nullable CouponProducts lookUp(long couponId, DecisionContext context) {
    Function<StoreQueries, Listed> query = queries -> list(couponId, queries);
    Listed list = context.later().lookUp(CouponId.of(couponId), query);
    if (list != null
        && list.isCached()
        && !list.witness().equals(context.find(Table.COUPON_PRODUCTS, list.witness().id()))) {
      list = context.later().lookUp("uncached products of " + couponId, query);
    }
    return list == null ? null : list.products();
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

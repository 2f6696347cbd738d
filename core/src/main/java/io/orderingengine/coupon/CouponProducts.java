package io.orderingengine.coupon;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.support.Require;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/**
 * The products that a coupon discounts, with all their options. Immutable.
 *
 * @param ids the listed products, each once, in ascending order
 * @param excluded true if the coupon is for all other products, and false if it is only for the
 *     listed products
 */
public record CouponProducts(List<ProductId> ids, boolean excluded) {
  /** The highest number of products that a coupon can list. */
  public static final int MAX_IDS = 1_000;

  private static final Comparator<ProductId> ASCENDING = Comparator.comparingLong(ProductId::value);

  /** The products of an ordinary coupon: all, except none. */
  public static final CouponProducts ALL = new CouponProducts(List.of(), true);

  /** Sorts the ids, and removes duplicates. */
  public CouponProducts {
    Require.present("products", ids).forEach(id -> Require.present("products", id));
    ids = ids.stream().distinct().sorted(ASCENDING).toList();
  }

  /** Returns whether the coupon discounts this product. */
  public boolean includes(ProductId product) {
    boolean isListed =
        Collections.binarySearch(ids, Require.present("product", product), ASCENDING) >= 0;
    return isListed != excluded;
  }
}

package io.orderingengine.testing;

import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of one of the deprecated races of {@link ShopFixtures}. Immutable.
 *
 * @param orders the accepted orders, as they were returned to the buyers
 * @param rejected the number of rejected buyers per rejection code, such as {@code OUT_OF_STOCK}
 * @param coupons the coupons returned to the buyers in {@link ShopFixtures#raceCoupons}
 * @deprecated Use {@link ShopFixtures#race(int)}, which returns a {@link RaceReport}.
 */
@Deprecated
public record RaceResult(
    List<Order> orders, Map<String, Integer> rejected, List<IssuedCoupon> coupons) {
  /** Creates a result with copies of the collections. */
  public RaceResult {
    orders = List.copyOf(orders);
    rejected = Map.copyOf(rejected);
    coupons = List.copyOf(coupons);
  }

  static RaceResult of(List<Outcome<Order>> outcomes) {
    List<Order> orders = new ArrayList<>();
    Map<String, Integer> rejected = new TreeMap<>();
    for (Outcome<Order> outcome : outcomes) {
      outcome.fold(orders::add, reason -> rejected.merge(reason.code(), 1, Integer::sum) > 0);
    }
    return new RaceResult(orders, rejected, List.of());
  }

  /** Returns the number of buyers whose call succeeded. */
  public int accepted() {
    return orders.size() + coupons.size();
  }

  /** Returns a summary such as {@code 5 accepted, rejected: {OUT_OF_STOCK=95}}. */
  @Override
  public String toString() {
    return accepted() + " accepted, rejected: " + new TreeMap<>(rejected);
  }

  /**
   * Creates a result without coupons.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public RaceResult(List<Order> orders, Map<String, Integer> rejected) {
    this(orders, rejected, List.of());
  }
}

package io.orderingengine.testing;

import io.orderingengine.coupon.IssuedCoupon;
import io.orderingengine.order.Order;
import io.orderingengine.value.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The result of a race that has passed all checks. Immutable.
 *
 * @param orders the accepted orders, as they were returned to the buyers
 * @param rejected how many buyers were rejected for each reason, by its code, such as {@code
 *     OUT_OF_STOCK}
 * @param coupons the issued coupons of a race for coupons, as they were returned
 */
public record RaceResult(
    List<Order> orders, Map<String, Integer> rejected, List<IssuedCoupon> coupons) {
  /** A result with copies of the collections. */
  public RaceResult {
    orders = List.copyOf(orders);
    rejected = Map.copyOf(rejected);
    coupons = List.copyOf(coupons);
  }

  /**
   * A result without coupons.
   *
   * @deprecated Use the canonical constructor.
   */
  @Deprecated
  public RaceResult(List<Order> orders, Map<String, Integer> rejected) {
    this(orders, rejected, List.of());
  }

  static RaceResult of(List<Outcome<Order>> outcomes) {
    List<Order> orders = new ArrayList<>();
    Map<String, Integer> rejected = new TreeMap<>();
    for (Outcome<Order> outcome : outcomes) {
      outcome.fold(orders::add, reason -> rejected.merge(reason.code(), 1, Integer::sum) > 0);
    }
    return new RaceResult(orders, rejected, List.of());
  }

  /** How many buyers were accepted. */
  public int accepted() {
    return orders.size() + coupons.size();
  }

  /** Such as {@code 5 accepted, rejected: {OUT_OF_STOCK=95}}. */
  @Override
  public String toString() {
    return accepted() + " accepted, rejected: " + new TreeMap<>(rejected);
  }
}

package io.orderingengine.coupons;

import io.orderingengine.catalog.ProductId;
import io.orderingengine.coupon.CouponId;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.coupon.NewCoupon;
import io.orderingengine.value.Money;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** A random coupon, and what the books record about the only customer's copy. */
final class Campaign {
  enum Holding {
    NONE,
    HELD,
    /** An unpaid order has claimed the coupon. */
    CLAIMED,
    USED
  }

  final CouponId id;
  final long minimum;
  Holding holding = Holding.NONE;
  IssuedCouponId issued;
  boolean isStopped;

  private final Set<ProductId> listed = new HashSet<>();
  private final boolean isExcept;
  private final int percent;

  /** The fixed discount, or the cap of a percentage. */
  private final long most;

  Campaign(Shop shop) {
    isExcept = shop.oneIn(2);
    if (!isExcept || !shop.oneIn(3)) {
      IntStream.rangeClosed(0, shop.below(3))
          .forEach(i -> listed.add(shop.any(shop.products).id()));
    }
    percent = shop.oneIn(3) ? 0 : shop.any(List.of(1, 7, 20, 33, 50, 99, 100));
    boolean isCapped = percent > 0 && shop.oneIn(3);
    most = percent == 0 || isCapped ? 1 + shop.amount() : Long.MAX_VALUE;
    minimum = shop.oneIn(3) ? 1 + 3 * shop.amount() : 0;
    NewCoupon terms =
        percent == 0 ? NewCoupon.of(Money.of(most), 1) : NewCoupon.percent(percent, 1);
    terms = isCapped ? terms.atMost(Money.of(most)) : terms;
    terms = minimum > 0 ? terms.minimumOrder(Money.of(minimum)) : terms;
    if (!listed.isEmpty()) {
      terms = isExcept ? terms.exceptProducts(listed) : terms.forProducts(listed);
    }
    id = shop.engine.coupons().create(terms).orElseThrow().id();
    shop.log.add("coupon " + id + " is " + terms);
  }

  boolean includes(Cart.Line line) {
    return listed.contains(line.product()) != isExcept;
  }

  long discountOn(long eligible) {
    return Math.min(most, percent == 0 ? eligible : Cart.part(eligible, percent, 100));
  }

  /**
   * Returns the code of the expected rejection, or null. {@code ofOrder} is the current order's
   * coupon.
   */
  String rejection(Cart cart, Campaign ofOrder) {
    if (holding == Holding.NONE && isStopped) {
      return "COUPON_NOT_OPEN";
    }
    if (holding == Holding.USED && this != ofOrder) {
      return "COUPON_ALREADY_USED";
    }
    if (cart.lines().stream().noneMatch(this::includes)) {
      return "COUPON_NOT_APPLICABLE";
    }
    return cart.beforeCoupon() < minimum ? "BELOW_MINIMUM_ORDER" : null;
  }

  boolean isOwned() {
    return holding == Holding.HELD || holding == Holding.USED;
  }

  void use() {
    holding = isOwned() ? Holding.USED : Holding.CLAIMED;
  }

  void release() {
    holding = isOwned() ? Holding.HELD : Holding.NONE;
  }
}

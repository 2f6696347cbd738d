package io.orderingengine.replacing;

import io.orderingengine.coupon.CouponTerms;
import io.orderingengine.coupon.IssuedCouponId;
import io.orderingengine.order.Checkout;
import io.orderingengine.user.UserId;
import io.orderingengine.value.Money;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * A cart that calculates its own price.
 *
 * @param campaign the coupon, or null
 * @param issued the id by which the cart names the coupon, or null if it is a typed code
 * @param points the most that {@code place} takes from the balance
 * @param isCheckout whether the call is {@code checkout} instead of {@code place}
 */
record Cart(
    UserId user,
    List<Item> items,
    Books.Campaign campaign,
    IssuedCouponId issued,
    long discount,
    long fee,
    long points,
    boolean isCheckout) {

  /** A line, whose own price is null if the catalog's applies. */
  record Item(Books.Article article, long quantity, Long ownPrice, long discount, long charge) {
    long unitPrice() {
      return ownPrice == null ? article.price : ownPrice;
    }

    long goods() {
      return unitPrice() * quantity;
    }

    Checkout addTo(Checkout cart) {
      Checkout added =
          ownPrice == null
              ? cart.item(article.id, quantity)
              : cart.itemAtPrice(article.id, quantity, Money.of(ownPrice));
      Checkout reduced = discount == 0 ? added : added.addDiscount(article.id, Money.of(discount));
      return charge == 0 ? reduced : reduced.addCharge(article.id, Money.of(charge));
    }
  }

  long limitedUnits() {
    return sum(item -> item.article.isLimited ? item.quantity : 0);
  }

  long beforeCoupon() {
    return Math.max(0, sum(item -> Math.max(0, item.goods() - item.discount)) - discount);
  }

  long couponDiscount() {
    if (campaign == null) {
      return 0;
    }
    CouponTerms terms = campaign.terms().terms();
    return Math.min(
        beforeCoupon(), terms.amount().amount() + beforeCoupon() * terms.percent() / 100);
  }

  long allDiscounts() {
    return sum(Item::goods) - beforeCoupon() + couponDiscount();
  }

  long price() {
    return sum(item -> item.goods() + item.charge) + fee - allDiscounts();
  }

  long fromBalance() {
    return isCheckout ? price() : Math.min(points, price());
  }

  private long sum(ToLongFunction<Item> amount) {
    return items.stream().mapToLong(amount).sum();
  }

  Checkout toCheckout() {
    Checkout cart = Checkout.byVisitor().addDiscount(Money.of(discount)).addFee(Money.of(fee));
    for (Item item : items) {
      cart = item.addTo(cart);
    }
    if (campaign != null) {
      cart = issued == null ? cart.claimCoupon(campaign.id()) : cart.coupon(issued);
    }
    return (isCheckout ? cart : cart.fromBalance(Money.of(points))).user(user);
  }
}

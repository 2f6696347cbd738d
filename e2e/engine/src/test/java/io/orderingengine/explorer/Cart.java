package io.orderingengine.explorer;

/** How the customer has ordered two units. */
public enum Cart {
  CARD_ONLY(0, 0, 0),
  /** The only untaxed cart that pays for delivery. */
  DELIVERY_FEE(300, 0, 0),
  POINTS_AND_COUPON(0, 10, Cart.DISCOUNT),
  /**
   * A coupon for mugs, which the checkout claims. The only untaxed cart that gets exchanges and
   * store credit.
   */
  CLAIMED_COUPON(0, 0, Cart.DISCOUNT),
  /** A coupon whose discount the application calculates. */
  OWN_DISCOUNT(0, 0, Cart.DISCOUNT),
  /** A coupon for which the application leaves out the fee. The engine sees no benefit. */
  FREE_DELIVERY(0, 0, 0),
  /** A coupon with a discount, and free delivery at the next level. */
  STACKED(0, 0, 0),
  /** A cart with its own price, which has replaced its order as often as the engine allows. */
  OFTEN_CHANGED(0, 0, 0),
  /** Prices that include 25% tax, and delivery that includes 20%. */
  TAX_INCLUDED(300, 10, 0),
  /** Net prices, which reach the same amounts after tax. */
  TAX_ADDED(300, 0, 0),
  /** One unit is on the shelf, and two are incoming. */
  PRE_ORDER(0, 0, 0);

  static final long UNITS = 2;
  static final long UNIT_PRICE = 500;
  static final long DISCOUNT = 100;

  final long fee;
  final long points;
  final long discount;

  Cart(long fee, long points, long discount) {
    this.fee = fee;
    this.points = points;
    this.discount = discount;
  }

  long unitPrice() {
    return this == OFTEN_CHANGED ? UNIT_PRICE - 100 : UNIT_PRICE;
  }

  /**
   * Returns whether the cart has tax rates. Only such carts get reductions and refunds of the fee.
   */
  boolean isTaxed() {
    return this == TAX_INCLUDED || this == TAX_ADDED;
  }

  boolean getsExchangesAndCredit() {
    return this == CLAIMED_COUPON || isTaxed();
  }

  /** Returns whether the application, not the engine, gives the coupon's benefit. */
  boolean hasOwnCoupon() {
    return this == OWN_DISCOUNT || this == FREE_DELIVERY || this == STACKED;
  }
}

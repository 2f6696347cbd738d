package io.orderingengine.explorer;

import java.util.List;

/** What the shop and the customer have agreed on. No amount comes from the engine's order. */
public final class Bill {
  private final Cart cart;

  /** The units that were neither returned nor dropped. */
  long units = Cart.UNITS;

  /** Whether the customer has the discount of the coupon that the engine calculates. */
  boolean hasCouponDiscount;

  /** The money that the shop has chosen to give away. */
  long goodwill;

  /** The price reduction of the remaining units. */
  long reduction;

  long addedFee;
  long refundedFee;

  /** The card money that went to the balance. */
  long credit;

  /** The amount due of a written-off invoice. Only a higher amount is pursued again. */
  long writtenOffInvoice;

  boolean isCancelled;
  boolean isWrittenOff;
  boolean wasEverWrittenOff;

  Bill(Cart cart) {
    this.cart = cart;
    hasCouponDiscount =
        cart == Cart.POINTS_AND_COUPON || cart == Cart.CLAIMED_COUPON || cart == Cart.STACKED;
  }

  long unitPrice() {
    long own = cart.hasOwnCoupon() ? cart.discount : 0;
    return cart.unitPrice() - (own + (hasCouponDiscount ? Cart.DISCOUNT : 0)) / Cart.UNITS;
  }

  /** Returns what the shop may keep. */
  public long total() {
    return isCancelled ? 0 : Math.max(0, goods() + fee() - goodwill);
  }

  long goods() {
    return units * unitPrice() - reduction;
  }

  long fee() {
    return cart.fee + addedFee - refundedFee;
  }

  /** Removes units, with their share of the reduction. */
  void remove(long count) {
    reduction -= reduction * count / units;
    units -= count;
  }

  boolean hasUnits() {
    return !isCancelled && units > 0;
  }

  public List<Object> state() {
    return List.of(
        cart,
        units,
        hasCouponDiscount,
        goodwill,
        reduction,
        addedFee,
        refundedFee,
        credit,
        writtenOffInvoice,
        isCancelled,
        isWrittenOff,
        wasEverWrittenOff);
  }
}

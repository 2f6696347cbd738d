package io.orderingengine.jdbi.imports;

/**
 * A bookkeeping convention by which a shop's order amounts deviate from the default. By default,
 * each amount has the meaning of its column name, and an order's cost is its {@code
 * payment_amount}.
 */
enum AmountConvention {
  PAYMENT_WITHOUT_POINTS("payment_amount leaves out what came from the balance"),
  PAYMENTS_TELL_COST("an order cost what its amounts add up to, whatever its payment_amount says"),
  DISCOUNT_WITH_ITEMS("the discount of an order contains those of its items"),
  DISCOUNT_WITH_POINTS("the discount of an order contains what came from the balance"),
  COUPON_BESIDE_DISCOUNT("the coupon's discount is not included in any other discount"),
  DISCOUNT_PER_UNIT("the discount of an item is that of one unit"),
  TAX_IN_PRICES("the tax is in the prices"),

  FEE_NOT_PAID("the fee was not paid"),
  DISCOUNT_IN_PRICES("the discount of an order is already off the prices"),
  ITEM_DISCOUNT_IN_PRICES("the discount of an item is already off its price");

  private final String text;

  AmountConvention(String text) {
    this.text = text;
  }

  /** Returns a description for the import report. */
  String text() {
    return text;
  }

  /**
   * Returns whether this convention is rare. A rare convention is assumed only if it explains
   * orders that the common conventions do not.
   */
  boolean isRare() {
    return compareTo(FEE_NOT_PAID) >= 0;
  }
}

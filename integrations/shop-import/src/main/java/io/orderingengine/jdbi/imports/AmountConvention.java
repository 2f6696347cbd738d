package io.orderingengine.jdbi.imports;

/**
 * A bookkeeping convention that changes the meaning of a shop's order amounts, such as prices that
 * include tax. If no convention applies, each amount is interpreted as its column name suggests,
 * and {@code payment_amount} is the order's cost.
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
   * Returns whether this convention is rare. The import assumes a rare convention only if some
   * orders do not add up under the common conventions.
   */
  boolean isRare() {
    return compareTo(FEE_NOT_PAID) >= 0;
  }
}

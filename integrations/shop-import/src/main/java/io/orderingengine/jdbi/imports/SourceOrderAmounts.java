package io.orderingengine.jdbi.imports;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * An order's amounts, as stored in the source shop.
 *
 * @param discount the order's discount, which may or may not include the item discounts
 * @param tax the order-level tax, or 0 if the items have their own taxes
 * @param fee the delivery fee or a similar order-level fee
 * @param coupon the coupon's discount, or 0 if unknown
 * @param payment the order's cost according to the shop, which may or may not include the points
 * @param points the amount paid from the balance
 * @param received the total received, including the points, or -1 if unknown
 * @param ambiguous the part of {@code received} that is counted twice if points paid for the whole
 *     order
 */
record SourceOrderAmounts(
    List<SourceOrderItem> items,
    long discount,
    long tax,
    long fee,
    long coupon,
    long payment,
    long points,
    long received,
    long ambiguous) {
  static SourceOrderAmounts of(
      SourceRow order, List<SourceOrderItem> items, OrderPaymentBreakdown money, long coupon) {
    long payment = order.amount("payment_amount");
    if (payment < 0) {
      order.report(ImportProblem.ORDER_BELOW_ZERO, -payment, order.money(payment));
    }
    boolean haveTaxes = items.stream().anyMatch(item -> item.tax() > 0);
    return new SourceOrderAmounts(
        items,
        Math.abs(order.amount("discount_amount")),
        haveTaxes ? 0 : Math.max(0, order.amount("charge_amount")),
        Math.max(0, order.amount("fee_amount")),
        coupon,
        Math.max(0, payment),
        money.fromBalance(),
        money.allReceived(),
        money.ambiguous());
  }

  /**
   * Returns a copy without the coupon discount. That discount can be wrong, because it is
   * calculated from the coupon's current terms, which might have changed since the order was
   * placed.
   */
  SourceOrderAmounts withoutCoupon() {
    return new SourceOrderAmounts(
        items, discount, tax, fee, 0, payment, points, received, ambiguous);
  }

  /** Returns whether the shop records a discount on the order or on any item. */
  boolean hasDiscount() {
    return discount > 0 || items.stream().anyMatch(item -> item.discount() > 0);
  }

  /** Returns the {@code AmountConvention}s that affect how this order's amounts are interpreted. */
  Set<AmountConvention> relevantConventions() {
    boolean hasOwn = items.stream().anyMatch(item -> item.discount() > 0);
    boolean hasTax = tax > 0 || items.stream().anyMatch(item -> item.tax() > 0);
    Set<AmountConvention> relevant = EnumSet.noneOf(AmountConvention.class);
    add(received < 0 || received != payment, relevant, AmountConvention.PAYMENTS_TELL_COST);
    add(
        points > 0,
        relevant,
        AmountConvention.PAYMENT_WITHOUT_POINTS,
        AmountConvention.DISCOUNT_WITH_POINTS);
    add(discount > 0, relevant, AmountConvention.DISCOUNT_IN_PRICES);
    add(
        hasOwn,
        relevant,
        AmountConvention.DISCOUNT_WITH_ITEMS,
        AmountConvention.ITEM_DISCOUNT_IN_PRICES);
    add(hasOwn, relevant, AmountConvention.DISCOUNT_PER_UNIT);
    add(coupon > 0, relevant, AmountConvention.COUPON_BESIDE_DISCOUNT);
    add(hasTax, relevant, AmountConvention.TAX_IN_PRICES);
    add(fee > 0, relevant, AmountConvention.FEE_NOT_PAID);
    return relevant;
  }

  private static void add(
      boolean makesDifference, Set<AmountConvention> relevant, AmountConvention... conventions) {
    if (makesDifference) {
      relevant.addAll(List.of(conventions));
    }
  }

  /** Returns the price of the goods, before discounts, taxes and fees. */
  long goods() {
    long sum = 0;
    for (SourceOrderItem item : items) {
      sum += item.price();
    }
    return sum;
  }
}

package io.orderingengine.jdbi.imports;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * The amounts of an order, as the old shop stores them.
 *
 * @param discount the order's discount, which may or may not include the item discounts
 * @param tax the order's tax, or 0 if its items have their own
 * @param fee for delivery and the like
 * @param coupon the coupon's discount, or 0 if unknown
 * @param payment the order's cost according to the shop, which may or may not include the points
 * @param points the amount paid from the balance
 * @param received all money received, including the points, or -1 if unknown
 * @param doubtful the part of {@code received} that is counted twice if points paid the whole order
 */
record OldAmounts(
    List<OldItem> items,
    long discount,
    long tax,
    long fee,
    long coupon,
    long payment,
    long points,
    long received,
    long doubtful) {
  static OldAmounts of(OldRow order, List<OldItem> items, OrderMoney money, long coupon) {
    long payment = order.amount("payment_amount");
    if (payment < 0) {
      order.report(Problem.ORDER_BELOW_ZERO, -payment, order.money(payment));
    }
    boolean haveTaxes = items.stream().anyMatch(item -> item.tax() > 0);
    return new OldAmounts(
        items,
        Math.abs(order.amount("discount_amount")),
        haveTaxes ? 0 : Math.max(0, order.amount("charge_amount")),
        Math.max(0, order.amount("fee_amount")),
        coupon,
        Math.max(0, payment),
        money.fromBalance(),
        money.allReceived(),
        money.doubtful());
  }

  /** Returns these amounts without the discount that the coupon's current terms give. */
  OldAmounts withoutCoupon() {
    return new OldAmounts(items, discount, tax, fee, 0, payment, points, received, doubtful);
  }

  /** Whether the shop records a discount on the order or on an item. */
  boolean hasDiscount() {
    return discount > 0 || items.stream().anyMatch(item -> item.discount() > 0);
  }

  /** Returns the habits that affect this order's amounts. */
  Set<Habit> relevant() {
    boolean hasOwn = items.stream().anyMatch(item -> item.discount() > 0);
    boolean hasTax = tax > 0 || items.stream().anyMatch(item -> item.tax() > 0);
    Set<Habit> relevant = EnumSet.noneOf(Habit.class);
    add(received < 0 || received != payment, relevant, Habit.PAYMENTS_TELL_COST);
    add(points > 0, relevant, Habit.PAYMENT_WITHOUT_POINTS, Habit.DISCOUNT_WITH_POINTS);
    add(discount > 0, relevant, Habit.DISCOUNT_IN_PRICES);
    add(hasOwn, relevant, Habit.DISCOUNT_WITH_ITEMS, Habit.ITEM_DISCOUNT_IN_PRICES);
    add(hasOwn, relevant, Habit.DISCOUNT_PER_UNIT);
    add(coupon > 0, relevant, Habit.COUPON_BESIDE_DISCOUNT);
    add(hasTax, relevant, Habit.TAX_IN_PRICES);
    add(fee > 0, relevant, Habit.FEE_NOT_PAID);
    return relevant;
  }

  private static void add(boolean makesDifference, Set<Habit> relevant, Habit... habits) {
    if (makesDifference) {
      relevant.addAll(List.of(habits));
    }
  }

  /** Returns the price of the goods, before discounts, taxes and fees. */
  long goods() {
    long sum = 0;
    for (OldItem item : items) {
      sum += item.price();
    }
    return sum;
  }
}

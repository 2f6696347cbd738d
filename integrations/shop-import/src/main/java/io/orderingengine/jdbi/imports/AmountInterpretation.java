package io.orderingengine.jdbi.imports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A set of bookkeeping conventions that defines how to read the amount columns of all orders. The
 * conventions determine each term of {@code goods - discounts + taxes + fee = cost}.
 */
record AmountInterpretation(Set<AmountConvention> conventions) {
  /** The name of the default interpretation, which has no conventions. */
  private static final String AS_NAMED = "AS_NAMED";

  /** The pairs of mutually exclusive conventions. */
  private static final List<Set<AmountConvention>> MUTUALLY_EXCLUSIVE =
      List.of(
          EnumSet.of(AmountConvention.PAYMENT_WITHOUT_POINTS, AmountConvention.PAYMENTS_TELL_COST),
          EnumSet.of(AmountConvention.DISCOUNT_PER_UNIT, AmountConvention.ITEM_DISCOUNT_IN_PRICES),
          EnumSet.of(
              AmountConvention.DISCOUNT_WITH_ITEMS, AmountConvention.ITEM_DISCOUNT_IN_PRICES),
          EnumSet.of(AmountConvention.DISCOUNT_WITH_ITEMS, AmountConvention.DISCOUNT_IN_PRICES),
          EnumSet.of(AmountConvention.DISCOUNT_WITH_POINTS, AmountConvention.DISCOUNT_IN_PRICES));

  /** All possible interpretations, simplest first. */
  static final List<AmountInterpretation> ALL = all();

  private static List<AmountInterpretation> all() {
    List<AmountInterpretation> all = new ArrayList<>(List.of(new AmountInterpretation(Set.of())));
    for (AmountConvention convention : AmountConvention.values()) {
      for (AmountInterpretation other : List.copyOf(all)) {
        Set<AmountConvention> conventions = EnumSet.of(convention);
        conventions.addAll(other.conventions);
        if (MUTUALLY_EXCLUSIVE.stream().noneMatch(conventions::containsAll)) {
          all.add(new AmountInterpretation(Collections.unmodifiableSet(conventions)));
        }
      }
    }
    all.sort(
        Comparator.comparing(AmountInterpretation::rarity)
            .thenComparing(each -> each.conventions.size()));
    return List.copyOf(all);
  }

  boolean has(AmountConvention convention) {
    return conventions.contains(convention);
  }

  /** Returns a copy that keeps only the conventions in {@code relevant}. */
  AmountInterpretation restrictedTo(Set<AmountConvention> relevant) {
    Set<AmountConvention> left = EnumSet.noneOf(AmountConvention.class);
    left.addAll(conventions);
    left.retainAll(relevant);
    return new AmountInterpretation(left);
  }

  long rarity() {
    return conventions.stream().filter(AmountConvention::isRare).count();
  }

  /**
   * Returns the name that the user passes to {@link ShopImport#accept} to choose this
   * interpretation.
   */
  String name() {
    return conventions.isEmpty()
        ? AS_NAMED
        : conventions.stream().map(AmountConvention::name).collect(Collectors.joining("+"));
  }

  /** Returns a description for the import report. */
  String text() {
    return conventions.isEmpty()
        ? "every amount counts as it is named"
        : conventions.stream().map(AmountConvention::text).collect(Collectors.joining(", and "));
  }

  long discount(SourceOrderItem item) {
    return has(AmountConvention.ITEM_DISCOUNT_IN_PRICES)
        ? 0
        : has(AmountConvention.DISCOUNT_PER_UNIT)
            ? Math.min(item.price(), item.discount() * item.quantity())
            : item.discount();
  }

  private long discounts(SourceOrderAmounts order) {
    long sum = 0;
    for (SourceOrderItem item : order.items()) {
      sum += discount(item);
    }
    return sum;
  }

  /** Returns the order-level discount, excluding the item discounts. */
  long discount(SourceOrderAmounts order) {
    long contained =
        (has(AmountConvention.DISCOUNT_WITH_ITEMS) ? discounts(order) : 0)
            + (has(AmountConvention.DISCOUNT_WITH_POINTS) ? order.points() : 0);
    return (has(AmountConvention.DISCOUNT_IN_PRICES) ? 0 : order.discount() - contained)
        + (has(AmountConvention.COUPON_BESIDE_DISCOUNT) ? order.coupon() : 0);
  }

  long tax(SourceOrderItem item) {
    return has(AmountConvention.TAX_IN_PRICES) ? 0 : item.tax();
  }

  /** Returns the order-level tax. */
  long tax(SourceOrderAmounts order) {
    return has(AmountConvention.TAX_IN_PRICES) ? 0 : order.tax();
  }

  long fee(SourceOrderAmounts order) {
    return has(AmountConvention.FEE_NOT_PAID) ? 0 : order.fee();
  }

  /**
   * Returns the cost calculated from the items, discounts, taxes and fee. Item discounts are always
   * subtracted in full, even if they exceed the order's total discount.
   */
  long sum(SourceOrderAmounts order) {
    long taxes = tax(order);
    for (SourceOrderItem item : order.items()) {
      taxes += tax(item);
    }
    return order.goods() - discounts(order) - Math.max(0, discount(order)) + taxes + fee(order);
  }

  /** Returns the total received for the order, or -1 if unknown. */
  long received(SourceOrderAmounts order) {
    boolean isTwice = order.ambiguous() > 0 && sum(order) == order.points();
    return order.received() - (isTwice ? order.ambiguous() : 0);
  }

  /**
   * Returns the order's actual cost. If the shop excludes points (balance payments) from the
   * payment amount, the points are added to that amount. The exception is an order that was paid
   * entirely with points and whose payment amount already equals the points.
   */
  long cost(SourceOrderAmounts order) {
    if (has(AmountConvention.PAYMENTS_TELL_COST)) {
      return sum(order);
    }
    boolean isWhole = order.points() == order.payment() && sum(order) == order.payment();
    return has(AmountConvention.PAYMENT_WITHOUT_POINTS) && !isWhole
        ? order.payment() + order.points()
        : order.payment();
  }

  /** Returns whether an order's amounts add up under this interpretation. */
  boolean explains(SourceOrderAmounts order) {
    long cost = cost(order);
    boolean comparesWithReceived =
        has(AmountConvention.PAYMENTS_TELL_COST) && order.received() >= 0;
    return cost == (comparesWithReceived ? received(order) : sum(order))
        && order.points() <= cost
        && discount(order) >= 0;
  }
}

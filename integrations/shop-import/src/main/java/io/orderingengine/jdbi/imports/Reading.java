package io.orderingengine.jdbi.imports;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * One interpretation of a shop's order amounts, applied to all of its orders:
 *
 * <pre>goods - discounts + taxes + fee = cost</pre>
 */
record Reading(Set<Habit> habits) {
  /** The name of the reading without any habit. */
  private static final String AS_NAMED = "AS_NAMED";

  /** Sets of mutually exclusive habits. */
  private static final List<Set<Habit>> EITHER =
      List.of(
          EnumSet.of(Habit.PAYMENT_WITHOUT_POINTS, Habit.PAYMENTS_TELL_COST),
          EnumSet.of(Habit.DISCOUNT_PER_UNIT, Habit.ITEM_DISCOUNT_IN_PRICES),
          EnumSet.of(Habit.DISCOUNT_WITH_ITEMS, Habit.ITEM_DISCOUNT_IN_PRICES),
          EnumSet.of(Habit.DISCOUNT_WITH_ITEMS, Habit.DISCOUNT_IN_PRICES),
          EnumSet.of(Habit.DISCOUNT_WITH_POINTS, Habit.DISCOUNT_IN_PRICES));

  /** All possible readings, simplest first. */
  static final List<Reading> ALL = all();

  private static List<Reading> all() {
    List<Reading> all = new ArrayList<>(List.of(new Reading(Set.of())));
    for (Habit habit : Habit.values()) {
      for (Reading other : List.copyOf(all)) {
        Set<Habit> habits = EnumSet.of(habit);
        habits.addAll(other.habits);
        if (EITHER.stream().noneMatch(habits::containsAll)) {
          all.add(new Reading(Collections.unmodifiableSet(habits)));
        }
      }
    }
    all.sort(Comparator.comparing(Reading::rarity).thenComparing(each -> each.habits.size()));
    return List.copyOf(all);
  }

  boolean has(Habit habit) {
    return habits.contains(habit);
  }

  /** Returns this reading with only the habits that are relevant to an order. */
  Reading only(Set<Habit> relevant) {
    Set<Habit> left = EnumSet.noneOf(Habit.class);
    left.addAll(habits);
    left.retainAll(relevant);
    return new Reading(left);
  }

  long rarity() {
    return habits.stream().filter(Habit::isRare).count();
  }

  /** Returns the name by which the shop's owner chooses this reading. */
  String name() {
    return habits.isEmpty()
        ? AS_NAMED
        : habits.stream().map(Habit::name).collect(Collectors.joining("+"));
  }

  /** Describes the reading for the shop's owner. */
  String text() {
    return habits.isEmpty()
        ? "every amount counts as it is named"
        : habits.stream().map(Habit::text).collect(Collectors.joining(", and "));
  }

  long discount(OldItem item) {
    return has(Habit.ITEM_DISCOUNT_IN_PRICES)
        ? 0
        : has(Habit.DISCOUNT_PER_UNIT)
            ? Math.min(item.price(), item.discount() * item.quantity())
            : item.discount();
  }

  private long discounts(OldAmounts order) {
    long sum = 0;
    for (OldItem item : order.items()) {
      sum += discount(item);
    }
    return sum;
  }

  /** Returns the order-level discount, excluding the item discounts. */
  long discount(OldAmounts order) {
    long contained =
        (has(Habit.DISCOUNT_WITH_ITEMS) ? discounts(order) : 0)
            + (has(Habit.DISCOUNT_WITH_POINTS) ? order.points() : 0);
    return (has(Habit.DISCOUNT_IN_PRICES) ? 0 : order.discount() - contained)
        + (has(Habit.COUPON_BESIDE_DISCOUNT) ? order.coupon() : 0);
  }

  long tax(OldItem item) {
    return has(Habit.TAX_IN_PRICES) ? 0 : item.tax();
  }

  /** The tax of the whole order. */
  long tax(OldAmounts order) {
    return has(Habit.TAX_IN_PRICES) ? 0 : order.tax();
  }

  long fee(OldAmounts order) {
    return has(Habit.FEE_NOT_PAID) ? 0 : order.fee();
  }

  /**
   * Returns the cost calculated from the items, taxes and fee. The item discounts count even if the
   * order's discount should include them but does not.
   */
  long sum(OldAmounts order) {
    long taxes = tax(order);
    for (OldItem item : order.items()) {
      taxes += tax(item);
    }
    return order.goods() - discounts(order) - Math.max(0, discount(order)) + taxes + fee(order);
  }

  /** Returns all money received for the order, or -1 if unknown. */
  long received(OldAmounts order) {
    boolean isTwice = order.doubtful() > 0 && sum(order) == order.points();
    return order.received() - (isTwice ? order.doubtful() : 0);
  }

  /**
   * Returns the order's actual cost. If points paid the whole order, the shop may have stored them
   * as the payment amount too.
   */
  long cost(OldAmounts order) {
    if (has(Habit.PAYMENTS_TELL_COST)) {
      return sum(order);
    }
    boolean isWhole = order.points() == order.payment() && sum(order) == order.payment();
    return has(Habit.PAYMENT_WITHOUT_POINTS) && !isWhole
        ? order.payment() + order.points()
        : order.payment();
  }

  /** Whether the amounts of an order add up. */
  boolean explains(OldAmounts order) {
    long cost = cost(order);
    boolean isTold = has(Habit.PAYMENTS_TELL_COST) && order.received() >= 0;
    return cost == (isTold ? received(order) : sum(order))
        && order.points() <= cost
        && discount(order) >= 0;
  }
}

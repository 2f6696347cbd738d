package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.BalanceHistoryRow;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The results of a first pass over all orders: how the shop calculates its amounts, and which
 * orders the refunds without an order id belong to. All orders are then read in the same way, so a
 * coincidence in one order cannot mislead the import.
 */
final class Survey {
  /** The largest difference that comes from rounding a tax. */
  private static final long ROUNDING = 1;

  /** The votes for each reading, grouped by the habits that are relevant to the orders. */
  private final Map<Set<Habit>, Map<Reading, Votes>> votes = new HashMap<>();

  private final boolean hasPayments;

  /** The order matched to each refund entry that names no order, by entry id. */
  private final Map<Long, Refunded> refunded = new HashMap<>();

  private long orders;
  private long taxesOfGoods;
  private long taxesWithFee;
  private Reading chosen = Reading.ALL.get(0);
  private boolean isDecided;
  private List<Reading> rivals = List.of();

  /**
   * @param hasPayments whether the shop has a payments table
   */
  Survey(boolean hasPayments) {
    this.hasPayments = hasPayments;
  }

  boolean hasPayments() {
    return hasPayments;
  }

  /**
   * The evidence for a reading.
   *
   * @param explained the number of orders whose amounts add up under it
   * @param paid the number of those orders whose payments do not contradict the cost
   */
  private record Votes(long explained, long paid) {
    static final Votes NONE = new Votes(0, 0);

    Votes plus(Votes other) {
      return new Votes(explained + other.explained, paid + other.paid);
    }
  }

  private void look(OldAmounts order) {
    orders++;
    Set<Habit> relevant = order.relevant();
    Map<Reading, Votes> similar =
        votes.computeIfAbsent(
            relevant,
            habits ->
                Reading.ALL.stream()
                    .map(reading -> reading.only(habits))
                    .distinct()
                    .collect(Collectors.toMap(reading -> reading, none -> Votes.NONE)));
    similar.replaceAll((reading, before) -> before.plus(vote(order, reading)));
    if (order.tax() > 0 && order.fee() > 0) {
      long goods = order.payment() - order.tax() - order.fee();
      boolean isWithout = isRate(order.tax(), goods);
      boolean isWith = isRate(order.tax(), goods + order.fee());
      taxesOfGoods += isWithout && !isWith ? 1 : 0;
      taxesWithFee += isWith && !isWithout ? 1 : 0;
    }
  }

  private static Votes vote(OldAmounts order, Reading reading) {
    boolean isKnown = order.received() >= 0;
    if ((!isKnown && reading.has(Habit.PAYMENTS_TELL_COST)) || !reading.explains(order)) {
      return Votes.NONE;
    }
    boolean isPaid = !isKnown || reading.received(order) == reading.cost(order);
    return new Votes(1, isPaid ? 1 : 0);
  }

  /** Whether a tax is a whole percentage of an amount, allowing for rounding. */
  private static boolean isRate(long tax, long amount) {
    long percent = amount <= 0 ? 0 : Math.round(100.0 * tax / amount);
    return Math.abs(amount * percent / 100.0 - tax) <= ROUNDING;
  }

  /**
   * An order that a refund can belong to.
   *
   * @param left the largest amount that can still be matched to a refund
   * @param told the refunded amount on the order's row, which does not say where the money went
   */
  record Refunded(long order, Instant at, long left, long told) {}

  /**
   * Matches a refund to an earlier order. Prefers an order that records this refund amount, then
   * one with exactly this amount left, then the latest. Only the first pass matches, so that the
   * check can ask about every match that the copy will use.
   */
  void match(BalanceHistoryRow refund, List<Refunded> orders) {
    if (isDecided) {
      return;
    }
    orders.stream()
        .filter(each -> each.left() >= refund.amount() && !refund.createdAt().isBefore(each.at()))
        .max(
            Comparator.comparing((Refunded each) -> each.told() == refund.amount())
                .thenComparing(each -> each.left() == refund.amount())
                .thenComparing(Refunded::at))
        .ifPresent(
            found -> {
              refunded.put(refund.id(), found);
              orders.remove(found);
              long left = found.left() - refund.amount();
              orders.add(new Refunded(found.order(), found.at(), left, found.told()));
            });
  }

  /** Returns the order matched to a refund that names none, or null. */
  @Nullable Refunded orderOf(OldRow refund) {
    return refunded.get(refund.id());
  }

  /**
   * Chooses the reading that explains the most orders, and the simplest one in a tie.
   *
   * @param told the names that the owner has accepted; a reading among them overrides the choice
   */
  void decide(Set<String> told) {
    Reading own =
        Reading.ALL.stream().filter(each -> told.contains(each.name())).findFirst().orElse(null);
    Map<Reading, Long> all = new LinkedHashMap<>();
    for (Reading reading : Reading.ALL) {
      Votes its = votes(reading);
      all.put(reading, its.explained + its.paid);
    }
    long most = Collections.max(all.values());
    List<Reading> best =
        Reading.ALL.stream().filter(each -> most == Objects.requireNonNull(all.get(each))).toList();
    chosen = own == null ? best.get(0) : own;
    isDecided = true;
    rivals =
        best.stream()
            .filter(each -> own == null && each.rarity() == chosen.rarity())
            .filter(
                each ->
                    votes.keySet().stream()
                        .anyMatch(any -> !each.only(any).equals(chosen.only(any))))
            .toList();
  }

  private Votes votes(Reading reading) {
    return votes.entrySet().stream()
        .map(each -> each.getValue().getOrDefault(reading.only(each.getKey()), Votes.NONE))
        .reduce(Votes.NONE, Votes::plus);
  }

  /**
   * Calculates an order's bill under the chosen reading. The first pass collects votes and reports
   * nothing.
   *
   * @param isOver whether the amounts cannot be checked, because the order is cancelled, has no
   *     items, or may have a balance entry of an unknown type
   */
  OldBill bill(OldRow order, OldAmounts amounts, boolean isOver) {
    if (!isDecided && !isOver) {
      look(amounts);
    }
    if (!isDecided || isOver) {
      return bill(amounts, chosen);
    }
    if (chosen.tax(amounts) > 0 && amounts.fee() > 0 && taxesWithFee == taxesOfGoods) {
      order.report(
          Problem.TAX_OF_FEE,
          amounts.tax(),
          "tax " + order.money(amounts.tax()) + ", fee " + order.money(amounts.fee()));
    }
    if (chosen.explains(amounts)) {
      OldBill bill = bill(amounts, chosen);
      compare(bill, order, amounts);
      return bill;
    }
    // The coupon may have given a different discount when the order was placed.
    boolean isOfCoupon = order.id("issued_coupon_id") > 0 && !amounts.hasDiscount();
    OldAmounts known = isOfCoupon ? amounts.withoutCoupon() : amounts;
    long sum = chosen.sum(known);
    long cost = chosen.cost(known);
    if (cost != sum && (!isOfCoupon || cost > sum)) {
      order.report(
          Problem.AMOUNTS_DIFFER,
          Math.abs(cost - sum),
          "adds up to %s, but cost %s".formatted(order.money(sum), order.money(cost)));
    }
    return bill(known, chosen);
  }

  /** Calculates the bill of an order whose payment differs from what its amounts say. */
  OldBill bill(OldAmounts amounts, long payment) {
    return OldBill.of(amounts, chosen, taxesWithFee > taxesOfGoods, payment);
  }

  private OldBill bill(OldAmounts amounts, Reading reading) {
    return OldBill.of(amounts, reading, taxesWithFee > taxesOfGoods, reading.cost(amounts));
  }

  /** Reports a question if an equally good reading gives a different bill for this order. */
  private void compare(OldBill bill, OldRow order, OldAmounts amounts) {
    rivals.stream()
        .filter(rival -> rival.explains(amounts) && !bill(amounts, rival).isSameMoney(bill))
        .findFirst()
        .ifPresent(
            rival ->
                order.report(
                    Problem.SEVERAL_READINGS.of(answer(chosen), answer(rival)),
                    0,
                    "cost %s or %s"
                        .formatted(order.money(bill.payment()), order.money(rival.cost(amounts)))));
  }

  private static String answer(Reading reading) {
    return "accept(\"" + reading.name() + "\") if " + reading.text();
  }

  /**
   * Describes the chosen reading for the report, or returns an empty string if there are no orders.
   */
  String assumption() {
    return orders == 0
        ? ""
        : "In all orders, %s. So %,d of %,d add up."
            .formatted(chosen.text(), votes(chosen).explained(), orders);
  }
}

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
 * Analyzes all orders in the import's first pass. It infers how the source shop calculates order
 * amounts (the "interpretation"), and matches refunds without an order id to orders. Later passes
 * apply one interpretation to all orders, so that a coincidence in a single order cannot mislead
 * the import.
 */
final class OrderAnalysis {
  /** The maximum rounding error of a tax, in minor units. */
  private static final long ROUNDING = 1;

  /**
   * The number of orders that support each interpretation of the amounts. Orders are grouped by the
   * set of conventions that affect their amounts.
   */
  private final Map<Set<AmountConvention>, Map<AmountInterpretation, Votes>> votes =
      new HashMap<>();

  private final boolean hasPayments;
  private final Instant now = Instant.now();

  /**
   * The order that each refund was matched to, keyed by the id of the refund's balance history row.
   * Contains only refunds without an order id.
   */
  private final Map<Long, RefundCandidate> refunded = new HashMap<>();

  private long orders;
  private long taxesOfGoods;
  private long taxesWithFee;
  private AmountInterpretation chosen = AmountInterpretation.ALL.get(0);
  private boolean isDecided;
  private List<AmountInterpretation> alternatives = List.of();

  /**
   * Creates an empty analysis.
   *
   * @param hasPayments whether the source shop has a payments table
   */
  OrderAnalysis(boolean hasPayments) {
    this.hasPayments = hasPayments;
  }

  boolean hasPayments() {
    return hasPayments;
  }

  /** Returns the start of the import, so that all passes agree on which times lie in the future. */
  Instant now() {
    return now;
  }

  /**
   * The number of orders that support one interpretation of the amounts.
   *
   * @param explained the number of orders whose amounts add up under the interpretation
   * @param paid the number of explained orders whose payments are also consistent with the order's
   *     cost
   */
  private record Votes(long explained, long paid) {
    static final Votes NONE = new Votes(0, 0);

    Votes plus(Votes other) {
      return new Votes(explained + other.explained, paid + other.paid);
    }
  }

  private void collectVotes(SourceOrderAmounts order) {
    orders++;
    Set<AmountConvention> relevant = order.relevantConventions();
    Map<AmountInterpretation, Votes> similar =
        votes.computeIfAbsent(
            relevant,
            conventions ->
                AmountInterpretation.ALL.stream()
                    .map(interpretation -> interpretation.restrictedTo(conventions))
                    .distinct()
                    .collect(
                        Collectors.toMap(interpretation -> interpretation, none -> Votes.NONE)));
    similar.replaceAll((interpretation, before) -> before.plus(vote(order, interpretation)));
    if (order.tax() > 0 && order.fee() > 0) {
      long goods = order.payment() - order.tax() - order.fee();
      boolean isWithout = isRate(order.tax(), goods);
      boolean isWith = isRate(order.tax(), goods + order.fee());
      taxesOfGoods += isWithout && !isWith ? 1 : 0;
      taxesWithFee += isWith && !isWithout ? 1 : 0;
    }
  }

  private static Votes vote(SourceOrderAmounts order, AmountInterpretation interpretation) {
    boolean isKnown = order.received() >= 0;
    if ((!isKnown && interpretation.has(AmountConvention.PAYMENTS_TELL_COST))
        || !interpretation.explains(order)) {
      return Votes.NONE;
    }
    boolean isPaid = !isKnown || interpretation.received(order) == interpretation.cost(order);
    return new Votes(1, isPaid ? 1 : 0);
  }

  /**
   * Returns whether {@code tax} is a whole-number percentage of {@code amount}, allowing for
   * rounding.
   */
  private static boolean isRate(long tax, long amount) {
    long percent = amount <= 0 ? 0 : Math.round(100.0 * tax / amount);
    return Math.abs(amount * percent / 100.0 - tax) <= ROUNDING;
  }

  /**
   * A paid order to which refunds without an order id can be matched.
   *
   * @param left the amount that can still be matched to refunds
   * @param recordedRefund the order row's {@code refunded_amount}, which could have been refunded
   *     either to the balance or through a provider
   */
  record RefundCandidate(long order, String oldId, Instant at, long left, long recordedRefund) {}

  /**
   * Matches a refund in the balance history to an earlier order. Prefers an order whose recorded
   * refund equals the refund's amount, then an order whose unrefunded amount equals the refund's
   * amount, and then the latest order. Matching happens only in the first pass, so that the dry run
   * and the actual import use the same matches.
   */
  void match(BalanceHistoryRow refund, List<RefundCandidate> orders) {
    if (isDecided) {
      return;
    }
    orders.stream()
        .filter(each -> each.left() >= refund.amount() && !refund.createdAt().isBefore(each.at()))
        .max(
            Comparator.comparing((RefundCandidate each) -> each.recordedRefund() == refund.amount())
                .thenComparing(each -> each.left() == refund.amount())
                .thenComparing(RefundCandidate::at))
        .ifPresent(
            found -> {
              refunded.put(refund.id(), found);
              orders.remove(found);
              long left = found.left() - refund.amount();
              orders.add(
                  new RefundCandidate(
                      found.order(), found.oldId(), found.at(), left, found.recordedRefund()));
            });
  }

  /**
   * Returns the order that was matched to a refund, or null. Only refunds without an order id are
   * matched.
   */
  @Nullable RefundCandidate orderOf(SourceRow refund) {
    return refunded.get(refund.id());
  }

  /**
   * Chooses the interpretation under which the amounts of the most orders add up. In a tie, the
   * simplest interpretation wins.
   *
   * @param accepted the names that the user has accepted; an interpretation that is named here
   *     overrides the automatic choice
   */
  void decide(Set<String> accepted) {
    AmountInterpretation own =
        AmountInterpretation.ALL.stream()
            .filter(each -> accepted.contains(each.name()))
            .findFirst()
            .orElse(null);
    Map<AmountInterpretation, Long> all = new LinkedHashMap<>();
    for (AmountInterpretation interpretation : AmountInterpretation.ALL) {
      Votes tally = votes(interpretation);
      all.put(interpretation, tally.explained + tally.paid);
    }
    long most = Collections.max(all.values());
    List<AmountInterpretation> best =
        AmountInterpretation.ALL.stream()
            .filter(each -> most == Objects.requireNonNull(all.get(each)))
            .toList();
    chosen = own == null ? best.get(0) : own;
    isDecided = true;
    alternatives =
        best.stream()
            .filter(each -> own == null && each.rarity() == chosen.rarity())
            .filter(
                each ->
                    votes.keySet().stream()
                        .anyMatch(any -> !each.restrictedTo(any).equals(chosen.restrictedTo(any))))
            .toList();
  }

  private Votes votes(AmountInterpretation interpretation) {
    return votes.entrySet().stream()
        .map(
            each ->
                each.getValue()
                    .getOrDefault(interpretation.restrictedTo(each.getKey()), Votes.NONE))
        .reduce(Votes.NONE, Votes::plus);
  }

  /**
   * Allocates an order's amounts under the chosen interpretation, and reports inconsistencies.
   * During the import's first pass, this method reports nothing, and only records which
   * interpretations fit the order.
   *
   * @param isUncheckable whether the amounts cannot be checked, because the order is cancelled, has
   *     no items, or might have a balance entry of an unknown type
   */
  AllocatedAmounts allocate(SourceRow order, SourceOrderAmounts amounts, boolean isUncheckable) {
    if (!isDecided && !isUncheckable) {
      collectVotes(amounts);
    }
    if (!isDecided || isUncheckable) {
      return allocate(amounts, chosen);
    }
    if (chosen.tax(amounts) > 0 && amounts.fee() > 0 && taxesWithFee == taxesOfGoods) {
      order.report(
          ImportProblem.TAX_OF_FEE,
          amounts.tax(),
          "tax " + order.money(amounts.tax()) + ", fee " + order.money(amounts.fee()));
    }
    if (chosen.explains(amounts)) {
      AllocatedAmounts bill = allocate(amounts, chosen);
      compare(bill, order, amounts);
      return bill;
    }
    // If the order has a coupon but no recorded discount, the discount is unknown, because the
    // coupon might have changed since the order was placed.
    boolean isOfCoupon = order.id("issued_coupon_id") > 0 && !amounts.hasDiscount();
    SourceOrderAmounts known = isOfCoupon ? amounts.withoutCoupon() : amounts;
    long sum = chosen.sum(known);
    long cost = chosen.cost(known);
    if (cost != sum && (!isOfCoupon || cost > sum)) {
      order.report(
          ImportProblem.AMOUNTS_DIFFER,
          Math.abs(cost - sum),
          "adds up to %s, but cost %s".formatted(order.money(sum), order.money(cost)));
    }
    return allocate(known, chosen);
  }

  /**
   * Allocates an order's amounts so that they add up to {@code payment} instead of the recorded
   * cost.
   */
  AllocatedAmounts allocate(SourceOrderAmounts amounts, long payment) {
    return AllocatedAmounts.of(amounts, chosen, taxesWithFee > taxesOfGoods, payment);
  }

  private AllocatedAmounts allocate(
      SourceOrderAmounts amounts, AmountInterpretation interpretation) {
    return AllocatedAmounts.of(
        amounts, interpretation, taxesWithFee > taxesOfGoods, interpretation.cost(amounts));
  }

  /**
   * Reports a blocking problem if an equally plausible interpretation allocates this order's
   * amounts differently.
   */
  private void compare(AllocatedAmounts bill, SourceRow order, SourceOrderAmounts amounts) {
    alternatives.stream()
        .filter(
            alternative ->
                alternative.explains(amounts)
                    && !allocate(amounts, alternative).hasSameRefunds(bill))
        .findFirst()
        .ifPresent(
            alternative ->
                order.report(
                    ImportProblem.SEVERAL_READINGS.of(answer(chosen), answer(alternative)),
                    0,
                    "cost %s or %s"
                        .formatted(
                            order.money(bill.payment()), order.money(alternative.cost(amounts)))));
  }

  private static String answer(AmountInterpretation interpretation) {
    return "accept(\"" + interpretation.name() + "\") if " + interpretation.text();
  }

  /** Describes the chosen interpretation for the report, or returns "" if there are no orders. */
  String assumption() {
    return orders == 0
        ? ""
        : "In all orders, %s. So %,d of %,d add up."
            .formatted(chosen.text(), votes(chosen).explained(), orders);
  }
}

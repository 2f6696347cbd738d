package io.orderingengine.contract.books;

import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.Totals;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The expected history of one order, and each entry's contribution to the shop's totals. */
final class ExpectedOrderHistory {
  final List<OrderHistoryEntry> entries = new ArrayList<>();
  final List<Posting> postings = new ArrayList<>();
  final List<Waiver> waivers = new ArrayList<>();
  final ExpectedRevenue revenue;

  /**
   * Whether the expected history is only approximate. This is the case if an entry was written
   * under schema version 6, and that version did not store its time or its units, or if the API
   * does not specify the entries.
   */
  boolean isApproximate;

  /**
   * The times at which payments were received in several parts under schema version 6. That version
   * did not store these times, so the engine may move an amount between the first and the last.
   */
  List<Instant> unstoredTimes = List.of();

  private Amounts held = Amounts.ZERO;
  private Instant now;
  private String reason;

  /** A change to the shop's totals at a given time. */
  record Posting(Instant time, Totals totals) {}

  /** The part of a refund without units that lowered the amount due. */
  record Waiver(Instant time, Money amount) {}

  /**
   * The fields of a history entry, except for the time, the reason, the balance change and the
   * provider change.
   */
  record Step(OrderHistoryType type, long amount, long units, String payment, String reference) {}

  ExpectedOrderHistory(ExpectedRevenue revenue) {
    this.revenue = revenue;
  }

  /**
   * Sets the time and the reason of the next engine call. If the call adds several history entries,
   * only the first entry gets the reason.
   */
  void begin(Instant time, String callReason) {
    now = time;
    reason = callReason;
  }

  /**
   * Removes the placeholder history entry of a payment event that arrived before the payment
   * itself. The next history entry to be added gets {@code eventReason} as its reason.
   */
  void removePlaceholder(String eventReason) {
    entries.removeIf(entry -> eventReason != null && eventReason.equals(entry.reason()));
    reason = eventReason;
  }

  void dropDetailsMissingInVersion6() {
    entries.removeIf(
        entry -> entry.type() == OrderHistoryType.COUPON_RETURNED && entry.reason() == null);
    Map<String, List<OrderHistoryEntry>> receipts =
        entries.stream()
            .filter(
                entry ->
                    entry.type() == OrderHistoryType.PAID
                        || entry.type() == OrderHistoryType.PAYMENT_RECEIVED)
            .filter(entry -> entry.paymentId() != null)
            .collect(Collectors.groupingBy(OrderHistoryEntry::paymentId));
    unstoredTimes =
        receipts.values().stream()
            .filter(parts -> parts.size() > 1)
            .flatMap(List::stream)
            .map(OrderHistoryEntry::time)
            .sorted()
            .toList();
    String types =
        entries.stream().map(entry -> entry.type().name()).collect(Collectors.joining(" "));
    isApproximate |= !unstoredTimes.isEmpty() || types.matches(".*REFUNDED.*SHIPPED.*REFUNDED.*");
    if (entries.stream()
            .filter(ExpectedOrderHistory::isRefund)
            .map(OrderHistoryEntry::time)
            .distinct()
            .count()
        > 1) {
      entries.replaceAll(entry -> isRefund(entry) ? withoutUnits(entry) : entry);
    }
  }

  private static boolean isRefund(OrderHistoryEntry entry) {
    return entry.type() == OrderHistoryType.REFUNDED;
  }

  private static OrderHistoryEntry withoutUnits(OrderHistoryEntry entry) {
    return new OrderHistoryEntry(
        entry.type(),
        entry.time(),
        entry.amount(),
        entry.balanceChange(),
        entry.providerChange(),
        0,
        entry.paymentId(),
        entry.reference(),
        entry.reason());
  }

  /** Returns whether a period overlaps the {@link #unstoredTimes}. */
  boolean isUncertain(Instant from, Instant until) {
    return !unstoredTimes.isEmpty()
        && !until.isBefore(unstoredTimes.get(0))
        && !from.isAfter(unstoredTimes.get(unstoredTimes.size() - 1));
  }

  void waive(long amount) {
    waivers.add(new Waiver(now, Money.of(amount)));
  }

  Amounts held() {
    return held;
  }

  /**
   * Adds a history entry. {@code newHeld} is the money that the shop holds for the order after this
   * entry.
   */
  void add(Step step, Amounts newHeld) {
    Amounts change = newHeld.minus(held);
    entries.add(
        new OrderHistoryEntry(
            step.type(),
            now,
            Money.of(step.amount()),
            change.balance(),
            change.provider(),
            step.units(),
            step.payment(),
            step.reference(),
            reason));
    held = newHeld;
    reason = null;
    postings.add(new Posting(now, revenue.post(step, held)));
  }
}

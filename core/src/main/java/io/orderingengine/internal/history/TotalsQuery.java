package io.orderingengine.internal.history;

import io.orderingengine.check.Require;
import io.orderingengine.internal.command.order.OrderRowFacts;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.report.Amounts;
import io.orderingengine.report.DayTotals;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.PaidSums;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Calculates the shop's totals for a period. The store sums the sales, which never change. Refunds
 * and chargebacks are derived from the order histories, so that totals and histories always agree.
 * Single-use; not thread-safe.
 */
public final class TotalsQuery {
  private static final int BATCH = 1_000;
  private static final Set<OrderHistoryType> REFUNDS =
      EnumSet.of(
          OrderHistoryType.REFUNDED,
          OrderHistoryType.REFUND_SENT,
          OrderHistoryType.REFUND_PAID_MANUALLY,
          OrderHistoryType.REFUND_FAILED,
          OrderHistoryType.CANCELLED,
          OrderHistoryType.EXPIRED,
          OrderHistoryType.UNEXPLAINED);

  /** A runner for store queries that retries each query after a conflict. */
  public interface Reader {
    <R> R read(Function<StoreQueries, R> query);
  }

  private final List<LocalDate> dates;

  /** The start of each day, followed by the end of the last day. */
  private final List<Instant> bounds;

  /** Creates a query for the days from {@code first} to {@code last}, inclusive. */
  public TotalsQuery(LocalDate first, LocalDate last, ZoneId zone) {
    dates = first.datesUntil(last.plusDays(1)).toList();
    bounds =
        first
            .datesUntil(last.plusDays(2))
            .map(date -> storable(date.atStartOfDay(zone).toInstant()))
            .toList();
  }

  private static Instant storable(Instant time) {
    return time.isBefore(Instant.EPOCH)
        ? Instant.EPOCH
        : time.isAfter(Require.LAST) ? Require.LAST : time;
  }

  public PeriodTotals run(Reader reader) {
    Map<Integer, Totals> days = new HashMap<>();
    reader
        .read(queries -> queries.paidSums(bounds))
        .forEach(sums -> days.put(sums.interval(), sales(sums)));
    long[] ids =
        reader
            .read(queries -> queries.refundedOrders(bounds.get(0), bounds.get(dates.size())))
            .toArray();
    for (int i = 0; i < ids.length; i += BATCH) {
      RowIds batch = RowIds.of(Arrays.copyOfRange(ids, i, Math.min(i + BATCH, ids.length)));
      reader
          .read(queries -> afterSales(batch, queries))
          .forEach((day, totals) -> days.merge(day, totals, Totals::plus));
    }
    List<DayTotals> all =
        IntStream.range(0, dates.size())
            .mapToObj(day -> new DayTotals(dates.get(day), days.getOrDefault(day, Totals.ZERO)))
            .toList();
    return new PeriodTotals(
        all, all.stream().map(DayTotals::totals).reduce(Totals.ZERO, Totals::plus));
  }

  private static Totals sales(PaidSums sums) {
    return new Totals(
        sums.orders(),
        amounts(sums.fromBalance(), sums.paid() - sums.fromBalance()),
        Money.of(sums.discounts()),
        Money.of(sums.fees()),
        Amounts.ZERO,
        Money.ZERO,
        Amounts.ZERO);
  }

  private Map<Integer, Totals> afterSales(RowIds ids, StoreQueries queries) {
    Map<Integer, Totals> days = new HashMap<>();
    OrderHistories.forEach(ids, queries, (order, history) -> add(order, history, days));
    return days;
  }

  /**
   * Adds an order's refunds and chargebacks to the daily totals. Payments for an unpaid order are
   * not revenue yet, so they count only if their net amount is negative.
   *
   * <p>A change counts at the latest time by which the store can find the order, so that days
   * always add up to their period. That is the entry's own time, unless a skewed clock or an import
   * has moved the entry behind a step such as a shipment.
   */
  private void add(HistoryRows rows, List<OrderHistoryEntry> history, Map<Integer, Totals> days) {
    var order = new OrderRowFacts(rows.rows());
    NavigableSet<Instant> times = rows.searchableTimes();
    Amounts held = Amounts.ZERO;
    Amounts counted = Amounts.ZERO;
    boolean isPaid = false;
    for (OrderHistoryEntry entry : history) {
      held = held.plus(new Amounts(entry.balanceChange(), entry.providerChange()));
      if (entry.type() == OrderHistoryType.PAID) {
        isPaid = true;
        counted = counted.plus(amounts(order.money().balancePart(), order.money().providerPart()));
      }
      Amounts next = isPaid ? held : amounts(0, Math.min(0, held.provider().amount()));
      Instant time =
          times.isEmpty()
              ? entry.time()
              : Objects.requireNonNullElse(times.floor(entry.time()), times.first());
      days.merge(dayOf(time), totals(entry, next.minus(counted)), Totals::plus);
      counted = next;
    }
  }

  /**
   * Returns the index of the day that contains {@code time}. The index is out of range if the time
   * is outside the period.
   */
  private int dayOf(Instant time) {
    int found = Collections.binarySearch(bounds, time);
    int day = found < 0 ? -found - 2 : found;
    while (day + 1 < bounds.size() && bounds.get(day + 1).equals(time)) {
      day++; // a time zone may skip a whole day
    }
    return day;
  }

  private static Totals totals(OrderHistoryEntry entry, Amounts change) {
    Money chargebacks =
        switch (entry.type()) {
          case CHARGED_BACK -> entry.amount();
          case REINSTATED -> Money.ZERO.minus(entry.amount());
          default -> Money.ZERO;
        };
    boolean isRefund = REFUNDS.contains(entry.type());
    return new Totals(
        0,
        Amounts.ZERO,
        Money.ZERO,
        Money.ZERO,
        isRefund ? Amounts.ZERO.minus(change) : Amounts.ZERO,
        chargebacks,
        isRefund ? Amounts.ZERO : change.plus(new Amounts(Money.ZERO, chargebacks)));
  }

  private static Amounts amounts(long balance, long provider) {
    return new Amounts(Money.of(balance), Money.of(provider));
  }
}

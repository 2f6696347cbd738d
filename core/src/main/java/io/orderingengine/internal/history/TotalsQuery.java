package io.orderingengine.internal.history;

import io.orderingengine.report.Amounts;
import io.orderingengine.report.DayTotals;
import io.orderingengine.report.PeriodTotals;
import io.orderingengine.report.Totals;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.PaidSums;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.support.Require;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Calculates the shop's totals for a period. The store sums the sales, which never change. {@link
 * OrderRevenue} derives everything else from the order histories, so that totals and histories
 * always agree. Single-use; not thread-safe.
 */
public final class TotalsQuery {
  private static final int BATCH = 1_000;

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
    long[] ids = reader.read(this::changedOrders).toArray();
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

  /** Returns the orders that may add more to the period than the store's sums. */
  private RowIds changedOrders(StoreQueries queries) {
    Instant from = bounds.get(0);
    Instant before = bounds.get(dates.size());
    RowIds writtenOff =
        OptionalTables.exists(Table.WRITE_OFFS, queries)
            ? queries.writtenOffOrders(from, before)
            : RowIds.of();
    return RowIds.of(
        Stream.of(queries.refundedOrders(from, before), writtenOff)
            .flatMapToLong(ids -> LongStream.of(ids.toArray()))
            .toArray());
  }

  private static Totals sales(PaidSums sums) {
    return new Totals(
        sums.orders(),
        amounts(sums.fromBalance(), sums.paid() - sums.fromBalance()),
        Money.of(sums.discounts()),
        Money.of(Math.min(sums.fees(), sums.paid())),
        Amounts.ZERO,
        Money.ZERO,
        Amounts.ZERO);
  }

  private Map<Integer, Totals> afterSales(RowIds ids, StoreQueries queries) {
    Map<Integer, Totals> days = new HashMap<>();
    OrderHistories.forEach(
        ids,
        queries,
        (order, history) ->
            new OrderRevenue(order, history)
                .afterSale((time, change) -> days.merge(dayOf(time), change, Totals::plus)));
    return days;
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

  private static Amounts amounts(long balance, long provider) {
    return new Amounts(Money.of(balance), Money.of(provider));
  }
}

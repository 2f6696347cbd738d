package io.orderingengine.internal.sales;

import static java.util.stream.Collectors.groupingBy;

import io.orderingengine.internal.isolation.IsolatedRun;
import io.orderingengine.internal.isolation.Supervisor;
import io.orderingengine.internal.isolation.Suspects;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.StoreQueries;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads and compacts the rows that hold the units sold per product in each 15-minute period.
 * Compaction merges small rows, and deletes rows older than the longest query window. Thread-safe.
 *
 * <p>Returned units are subtracted from sold units per hour instead of per period. The reason is
 * that a row from before schema version 5 can hold a whole hour's sales, while the returns of those
 * units are stored in 15-minute periods.
 */
public final class SalesLedger {
  /**
   * The longest query window. Two months, so that all of last month can be queried on any day of
   * this month.
   */
  public static final Duration MAX_WINDOW = Duration.ofDays(62);

  /**
   * The row limit for reading one day's sales. If a read reaches this limit, the rows are merged if
   * possible, and the day is read again.
   */
  private static final int MAX_READ = 100_000;

  private final OrderingStore store;
  private final LongSupplier ids;
  private final AtomicBoolean compacting = new AtomicBoolean();

  private final Suspects suspects =
      new Suspects("io.orderingengine.maintenance", "cannot be compacted");

  /** The time of the last successful {@link #compact}. Guarded by {@link #compacting}. */
  private Instant compactedAt = Instant.EPOCH;

  public SalesLedger(OrderingStore store, LongSupplier ids) {
    this.store = store;
    this.ids = ids;
  }

  /**
   * The result of a best-seller query.
   *
   * @param rows the number of rows read
   * @param top the product ids and their units sold, with the best seller first
   */
  public record Sales(int rows, List<Map.Entry<Long, Long>> top) {}

  /**
   * Returns the best sellers between two times, which must be boundaries of 15-minute periods.
   *
   * @param compactAt the current time if this call should also compact the rows, or null for a
   *     read-only call. Only one thread compacts at a time.
   */
  public Sales between(
      Instant from, Instant until, int limit, StoreQueries queries, @Nullable Instant compactAt) {
    if (compactAt == null || !compacting.compareAndSet(false, true)) {
      return sum(queries, from, until, limit, null);
    }
    try {
      var compaction = new SalesCompaction(store, ids, null);
      compaction.deleteExpired(oldestKept(compactAt));
      return sum(queries, from, until, limit, compaction);
    } finally {
      compacting.set(false);
    }
  }

  /**
   * Deletes expired rows, and merges the rows of recent periods, going back to one hour before the
   * previous compaction in which no row failed. Does nothing while another thread is compacting.
   *
   * @param removed receives the net number of rows removed
   * @return whether more expired rows may remain
   */
  public boolean compact(
      Instant now, StoreQueries queries, IntConsumer removed, Supervisor supervisor) {
    if (!compacting.compareAndSet(false, true)) {
      return false;
    }
    try {
      IsolatedRun run = suspects.begin(supervisor);
      var compaction = new SalesCompaction(store, ids, run);
      Instant oldest = oldestKept(now);
      boolean hasMore = compaction.deleteExpired(oldest);
      Instant since =
          compactedAt.isAfter(oldest) && !compactedAt.isAfter(now) ? compactedAt : oldest;
      Instant from = since.truncatedTo(ChronoUnit.HOURS).minus(1, ChronoUnit.HOURS);
      var unused = sum(queries, from, SalesRow.periodOf(now).plus(SalesRow.PERIOD), 1, compaction);
      run.finish();
      removed.accept(compaction.removedRows());
      compactedAt =
          compaction.hasFailed() || run.setAsideCount() > 0 || run.isOver() ? compactedAt : now;
      return hasMore;
    } finally {
      compacting.set(false);
    }
  }

  private static Instant oldestKept(Instant now) {
    return now.minus(MAX_WINDOW).minus(1, ChronoUnit.DAYS);
  }

  private Sales sum(
      StoreQueries queries,
      Instant from,
      Instant until,
      int limit,
      @Nullable SalesCompaction compaction) {
    var sum = new SalesTally();
    int rows = 0;
    Instant end;
    for (Instant day = from; day.isBefore(until); day = end) {
      Instant next = day.truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
      end = next.isBefore(until) ? next : until;
      List<SalesRow> found = day(queries, day, end, compaction);
      add(found, sum, compaction);
      rows += found.size();
    }
    return new Sales(rows, sum.top(limit));
  }

  /**
   * Reads a day's rows in a single query, so that a concurrent merge cannot cause units to be
   * missed or counted twice.
   */
  private List<SalesRow> day(
      StoreQueries queries, Instant from, Instant end, @Nullable SalesCompaction compaction) {
    List<SalesRow> found = queries.sales(from, end, MAX_READ);
    while (found.size() == MAX_READ && add(found, new SalesTally(), compaction)) {
      found = queries.sales(from, end, MAX_READ);
    }
    return found.size() < MAX_READ ? found : queries.sales(from, end, Integer.MAX_VALUE);
  }

  /**
   * Adds the rows to {@code sum} hour by hour. With a compaction, also merges small rows in the
   * store. Returns whether any rows were merged.
   */
  private boolean add(List<SalesRow> rows, SalesTally sum, @Nullable SalesCompaction compaction) {
    Map<Instant, Map<Instant, List<SalesRow>>> hours =
        rows.stream()
            .filter(row -> compaction == null || !compaction.skipsAsDamaged(row))
            .collect(
                groupingBy(
                    row -> row.createdAt().truncatedTo(ChronoUnit.HOURS),
                    groupingBy(SalesRow::createdAt)));
    boolean replaced = false;
    for (Map<Instant, List<SalesRow>> hour : hours.values()) {
      var sold = new SalesTally();
      for (List<SalesRow> quarter : hour.values()) {
        SalesTally units = SalesTally.of(quarter);
        sold.addAll(units);
        replaced |= compaction != null && units.isFragmented() && compaction.merge(quarter);
      }
      sum.addSold(sold);
    }
    return replaced;
  }
}

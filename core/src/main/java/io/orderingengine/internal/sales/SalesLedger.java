package io.orderingengine.internal.sales;

import static java.util.stream.Collectors.groupingBy;

import io.orderingengine.exception.StoreException;
import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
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
 * The sold units of all products, by the quarter of an hour. It adds them up, merges the many small
 * rows of a quarter into a few full ones, and deletes rows that are older than the longest window.
 * Thread-safe.
 *
 * <p>Rows that were stored before version 5 of the tables may count by the hour, in its first
 * quarter. Units of theirs that are returned now are in another quarter, so returned units are
 * subtracted within the whole hour.
 */
public final class SalesLedger {
  /** The longest window: a whole month, until the next one is over. */
  public static final Duration LONGEST = Duration.ofDays(62);

  /** How many rows to read at once before they are merged. */
  private static final int MAX_READ = 100_000;

  /** How many rows one transaction replaces. */
  private static final int MAX_REPLACED = 2_000;

  private final OrderingStore store;
  private final LongSupplier ids;
  private final AtomicBoolean replacing = new AtomicBoolean();

  /** The rows removed since {@link #compact} began. Guarded by {@link #replacing}. */
  private int removedRows;

  /** The time of the last {@link #compact}. Guarded by {@link #replacing}. */
  private Instant compactedAt = Instant.EPOCH;

  public SalesLedger(OrderingStore store, LongSupplier ids) {
    this.store = store;
    this.ids = ids;
  }

  /**
   * The units sold by product.
   *
   * @param rows the number of rows read
   * @param top product ids and units, best first
   */
  public record Sales(int rows, List<Map.Entry<Long, Long>> top) {}

  /**
   * Adds up sales from the start of one quarter of an hour to that of another.
   *
   * @param tidying the time if rows may be merged and old ones deleted too, which one thread at a
   *     time does; otherwise null
   */
  public Sales between(
      Instant from, Instant until, int limit, StoreQueries queries, @Nullable Instant tidying) {
    if (tidying == null || !replacing.compareAndSet(false, true)) {
      return sum(queries, from, until, limit, false);
    }
    try {
      forget(oldestKept(tidying));
      return sum(queries, from, until, limit, true);
    } finally {
      replacing.set(false);
    }
  }

  /**
   * Deletes expired rows, and merges the rows since an hour before the last call. Does nothing
   * while another thread merges rows.
   *
   * @param removed receives the number of rows by which the counts shrank
   * @return whether more expired rows may be waiting
   */
  public boolean compact(Instant now, StoreQueries queries, IntConsumer removed) {
    if (!replacing.compareAndSet(false, true)) {
      return false;
    }
    try {
      removedRows = 0;
      Instant oldest = oldestKept(now);
      forget(oldest);
      boolean hasMore = removedRows == MAX_REPLACED;
      Instant since = compactedAt.isAfter(oldest) ? compactedAt : oldest;
      Instant from = since.truncatedTo(ChronoUnit.HOURS).minus(1, ChronoUnit.HOURS);
      var unused = sum(queries, from, SalesRow.periodOf(now).plus(SalesRow.PERIOD), 1, true);
      compactedAt = now;
      removed.accept(removedRows);
      return hasMore;
    } finally {
      replacing.set(false);
    }
  }

  private static Instant oldestKept(Instant now) {
    return now.minus(LONGEST).minus(1, ChronoUnit.DAYS);
  }

  private Sales sum(
      StoreQueries queries, Instant from, Instant until, int limit, boolean mayReplace) {
    var sum = new Tally();
    int rows = 0;
    Instant end;
    for (Instant day = from; day.isBefore(until); day = end) {
      Instant next = day.truncatedTo(ChronoUnit.HOURS).plus(1, ChronoUnit.DAYS);
      end = next.isBefore(until) ? next : until;
      List<SalesRow> found = day(queries, day, end, mayReplace);
      add(found, sum, mayReplace);
      rows += found.size();
    }
    return new Sales(rows, sum.top(limit));
  }

  /** Reads the rows of a day in one query, which sees each unit once even while rows are merged. */
  private List<SalesRow> day(StoreQueries queries, Instant from, Instant end, boolean mayReplace) {
    List<SalesRow> found = queries.sales(from, end, MAX_READ);
    while (found.size() == MAX_READ && add(found, new Tally(), mayReplace)) {
      found = queries.sales(from, end, MAX_READ);
    }
    return found.size() < MAX_READ ? found : queries.sales(from, end, Integer.MAX_VALUE);
  }

  /** Adds up rows hour by hour, and merges scattered ones; true if there were any. */
  private boolean add(List<SalesRow> rows, Tally sum, boolean mayReplace) {
    Map<Instant, Map<Instant, List<SalesRow>>> hours =
        rows.stream()
            .collect(
                groupingBy(
                    row -> row.createdAt().truncatedTo(ChronoUnit.HOURS),
                    groupingBy(SalesRow::createdAt)));
    boolean replaced = false;
    for (Map<Instant, List<SalesRow>> hour : hours.values()) {
      var sold = new Tally();
      for (List<SalesRow> quarter : hour.values()) {
        Tally units = Tally.of(quarter);
        sold.addAll(units);
        replaced |= mayReplace && units.isScattered() && replaceAll(quarter);
      }
      sum.addSold(sold);
    }
    return replaced;
  }

  private boolean replaceAll(List<SalesRow> quarter) {
    boolean replaced = false;
    for (int i = 0; i < quarter.size(); i += MAX_REPLACED) {
      replaced |= replace(quarter.subList(i, Math.min(i + MAX_REPLACED, quarter.size())));
    }
    return replaced;
  }

  /**
   * Replaces rows with fewer ones, if possible. Each old row is guarded, so only one of two
   * processes succeeds.
   */
  private boolean replace(List<SalesRow> rows) {
    List<String> texts = Tally.of(rows).texts();
    if (texts.size() >= rows.size()) {
      return false;
    }
    var changes = Changes.builder();
    for (SalesRow row : rows) {
      changes.update(Table.SALES, row, row).delete(Table.SALES, row);
    }
    Instant time = rows.get(0).createdAt();
    texts.forEach(units -> changes.insert(Table.SALES, new SalesRow(ids.getAsLong(), units, time)));
    return commit(changes, rows.size() - texts.size());
  }

  private void forget(Instant before) {
    var changes = Changes.builder();
    List<SalesRow> expired = store.queries().sales(Instant.EPOCH, before, MAX_REPLACED);
    expired.forEach(row -> changes.delete(Table.SALES, row));
    commit(changes, expired.size());
  }

  /**
   * Commits, and returns whether it succeeded. If not, the rows still add up, and the next caller
   * tries again.
   */
  private boolean commit(Changes.Builder changes, int fewerRows) {
    Changes all = changes.build();
    try {
      if (!all.isEmpty()) {
        store.commit(all);
      }
      removedRows += fewerRows;
      return true;
    } catch (StoreException untidy) {
      return false;
    }
  }
}

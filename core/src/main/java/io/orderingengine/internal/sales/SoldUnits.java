package io.orderingengine.internal.sales;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.SalesRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The units that a commit sells, and those that it returns from older orders. They are new rows,
 * one or two for a whole group: counters that each order updates would be the hottest rows of all.
 */
public final class SoldUnits {
  private static final Instant FOREVER = Instant.parse("9999-12-31T00:00:00Z");

  /** How far the clock of another process that counts may be behind. */
  private static final Duration CLOCKS_APART = Duration.ofSeconds(10);

  private final Instant started;

  /**
   * When counting began: with this engine, or at an unknown time before. Units that were sold
   * before are not returned.
   */
  private final AtomicReference<@Nullable Instant> since = new AtomicReference<>();

  public SoldUnits(Instant started) {
    this.started = started;
  }

  /**
   * Replaces the counts of a commit's decisions with one tally for each quarter of an hour in which
   * their orders were placed.
   */
  public Changes merge(Changes changes, StoreQueries queries, LongSupplier ids) {
    List<SalesRow> counts = changes.inserts(Table.SALES);
    Instant begin = since(changes, queries);
    Map<Instant, List<SalesRow>> quarters =
        counts.stream()
            .filter(count -> !count.createdAt().isBefore(begin))
            .collect(
                Collectors.groupingBy(
                    count -> SalesRow.periodOf(count.createdAt()),
                    TreeMap::new,
                    Collectors.toList()));
    Changes merged = changes.withoutInserts(Table.SALES);
    for (Map.Entry<Instant, List<SalesRow>> quarter : quarters.entrySet()) {
      for (String units : Tally.of(quarter.getValue()).texts()) {
        merged = merged.with(Table.SALES, new SalesRow(ids.getAsLong(), units, quarter.getKey()));
      }
    }
    return merged;
  }

  private Instant since(Changes changes, StoreQueries queries) {
    if (since.get() == null) {
      boolean isFirst = queries.sales(Instant.EPOCH, FOREVER, 1).isEmpty();
      since.compareAndSet(null, isFirst ? started.minus(CLOCKS_APART) : Instant.EPOCH);
    }
    // A clock that was set back gives an earlier time to an order that is counted.
    Instant earliest =
        changes.inserts(Table.ORDER_ITEMS).stream()
            .map(OrderItemRow::createdAt)
            .min(Comparator.naturalOrder())
            .orElse(started);
    return Objects.requireNonNull(
        since.accumulateAndGet(earliest, (one, other) -> other.isBefore(one) ? other : one));
  }
}

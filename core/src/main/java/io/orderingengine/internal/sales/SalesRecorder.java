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
 * Records the units that a commit sells or returns, for the best-seller ranking. Each group commit
 * inserts one or two new rows. Per-product counters are avoided, because they would be the most
 * contended rows in the store.
 */
public final class SalesRecorder {
  private static final Instant FOREVER = Instant.parse("9999-12-31T00:00:00Z");

  /** The maximum time by which another process's clock may lag behind. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

  private final Instant started;

  /**
   * The time at which sales recording began. Returns are ignored for orders placed before this
   * time. It is the engine's start time, or the epoch if the store already had sales rows.
   */
  private final AtomicReference<@Nullable Instant> since = new AtomicReference<>();

  public SalesRecorder(Instant started) {
    this.started = started;
  }

  /** Merges the sales rows of a commit whose order times fall into the same 15-minute period. */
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
      for (String units : SalesTally.of(quarter.getValue()).texts()) {
        merged = merged.with(Table.SALES, new SalesRow(ids.getAsLong(), units, quarter.getKey()));
      }
    }
    return merged;
  }

  private Instant since(Changes changes, StoreQueries queries) {
    if (since.get() == null) {
      boolean isFirst = queries.sales(Instant.EPOCH, FOREVER, 1).isEmpty();
      since.compareAndSet(null, isFirst ? started.minus(MAX_CLOCK_SKEW) : Instant.EPOCH);
    }
    // If the clock was set back, a new order can be older than the start of sales recording. The
    // start is then moved back to that order's time.
    Instant earliest =
        changes.inserts(Table.ORDER_ITEMS).stream()
            .map(OrderItemRow::createdAt)
            .min(Comparator.naturalOrder())
            .orElse(started);
    return Objects.requireNonNull(
        since.accumulateAndGet(earliest, (one, other) -> other.isBefore(one) ? other : one));
  }
}

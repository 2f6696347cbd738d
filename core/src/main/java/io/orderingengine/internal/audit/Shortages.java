package io.orderingengine.internal.audit;

import io.orderingengine.internal.command.catalog.Stock;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.StockAdjustmentRow;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks each option's shortage against its stock history. Used for one pass, which reads the
 * adjustments in id order, then the orders, and then the options.
 *
 * <p>The history's {@link Stock#SHORTAGE} entries add up to the shortage, with two exceptions that
 * widen the result to a range. Units that an order gives up without restocking them lower the
 * shortage without an entry. And an application may give its own adjustments the same reason.
 */
final class Shortages {
  /** Limits the memory. Further options that ever had a shortage are not checked. */
  private static final int MAX_OPTIONS = 100_000;

  private static final Duration CLOCK_SKEW = Duration.ofHours(1);

  private final SumComparison shortage;
  private final Map<Long, Range> ranges = new HashMap<>();
  private @Nullable StockAdjustmentRow previous;

  /** The possible values of a shortage, and the time of its first entry. */
  private record Range(long low, long high, Instant since) {
    Range plus(Range other) {
      Instant first = since.isBefore(other.since) ? since : other.since;
      return new Range(low + other.low, high + other.high, first);
    }
  }

  Shortages(SumComparison shortage) {
    this.shortage = shortage;
  }

  void adjustment(StockAdjustmentRow row) {
    long option = row.productDetailId();
    if (Stock.SHORTAGE.equals(row.reason()) && (!isFull() || ranges.containsKey(option))) {
      long certain = followsItsCause(row) ? row.units() : 0;
      long low = Math.min(certain, row.units());
      long high = Math.max(certain, row.units());
      ranges.merge(option, new Range(low, high, row.createdAt()), Range::plus);
    }
    previous = row;
  }

  private boolean isFull() {
    return ranges.size() == MAX_OPTIONS;
  }

  /** Returns whether an entry offsets the previous entry, as the engine's own entries do. */
  private boolean followsItsCause(StockAdjustmentRow row) {
    return previous != null
        && previous.id() == row.id() - 1
        && previous.productDetailId() == row.productDetailId()
        && previous.createdAt().equals(row.createdAt())
        && Long.signum(previous.units()) == -Long.signum(row.units())
        && Math.abs(previous.units()) >= Math.abs(row.units());
  }

  /** A cancellation may have written off the units, so all of them count as not restocked. */
  void order(OrderRows rows) {
    OrderRow order = rows.order();
    for (OrderItemRow item : rows.items()) {
      Range range = ranges.get(item.productDetailId());
      if (range != null && order.modifiedAt().isAfter(range.since.minus(CLOCK_SKEW))) {
        long givenUp = order.status() == OrderStatus.CANCELLED ? item.quantity() : item.refunded();
        var lowered = new Range(item.restocked() - givenUp, 0, range.since);
        ranges.put(item.productDetailId(), range.plus(lowered));
      }
    }
  }

  /** Only a count makes a shortage. */
  void option(ProductOptionRow row) {
    long actual = Objects.requireNonNullElse(row.shortage(), 0L);
    long expected = row.countedAt() == null ? 0 : nearestPossible(row.id(), actual);
    shortage.actual(row.id(), actual);
    shortage.expected(row.id(), Math.max(0, expected));
  }

  private long nearestPossible(long option, long actual) {
    Range range = ranges.get(option);
    if (range == null) {
      return isFull() ? actual : 0;
    }
    return Math.min(range.high, Math.max(range.low, actual));
  }
}

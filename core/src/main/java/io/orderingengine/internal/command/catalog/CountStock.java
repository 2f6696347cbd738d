package io.orderingengine.internal.command.catalog;

import io.orderingengine.catalog.CountTooOld;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.command.Decision;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.Fingerprint;
import io.orderingengine.internal.command.RepeatableCommand;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sets the units on hand to what was counted at some time. Orders and cancellations only move units
 * between the stock and the reserved units, and later shipments and adjustments change the books as
 * they change the shelf. So the correction that one snapshot gives stays right, whatever is sold
 * meanwhile. Other counts, write-offs and voided shipments invalidate it: they change the option's
 * count version.
 *
 * @param known the option in that snapshot, with its movements since {@code since}
 * @param countedAt when the shelf was counted, or null for a count that always applies
 */
public record CountStock(
    StockMovements known,
    Instant since,
    long units,
    @Nullable Instant countedAt,
    @Nullable String reason)
    implements RepeatableCommand<StockLevel> {
  /** The age of the oldest count. It bounds the shipments that a count reads. */
  public static final Duration MAX_AGE = Duration.ofDays(7);

  private ProductOptionRow seen() {
    return known.stock().option();
  }

  @Override
  public String kind() {
    return "count-stock";
  }

  @Override
  public void describe(Fingerprint content) {
    content.number(seen().id()).number(units);
  }

  @Override
  public RowKeys keys() {
    return RowKeys.builder().row(Table.PRODUCT_OPTIONS, seen().id()).build();
  }

  @Override
  public boolean needsFreshRows() {
    return true;
  }

  @Override
  public Decision<StockLevel> decide(DecisionContext context) {
    var stock = new Stock(seen().id(), context);
    ProductOptionRow row = stock.row();
    if (!Objects.equals(row.countedAt(), seen().countedAt())
        || !Objects.equals(row.countVersion(), seen().countVersion())) {
      return new Decision.More<>(
          queries ->
              new CountStock(
                  visible(queries.stockSince(row.id(), since)), since, units, countedAt, reason));
    }
    if (countedAt == null) {
      // A shipment with the same time came first, so the count must be dated after it.
      Instant now = context.now();
      apply(
          units - Stock.onHand(known.stock()),
          known.shipped() > 0 && !now.isAfter(since) ? now.plus(1, ChronoUnit.MICROS) : now,
          stock);
    } else if (!isNewer(countedAt, row)) {
      correct(0, stock);
    } else if (countedAt.isBefore(since)) {
      return Decision.reject(new CountTooOld(ProductOptionId.of(row.id()), countedAt));
    } else {
      apply(correction(), countedAt, stock);
    }
    return context.acceptAndRead(this, row.id());
  }

  /** The opening stock is the first count. */
  private static boolean isNewer(Instant countedAt, ProductOptionRow row) {
    return row.countedAt() == null
        ? !countedAt.isBefore(row.createdAt())
        : countedAt.isAfter(row.countedAt());
  }

  /**
   * Units that were written off since the count were either missing from it or thrown away later.
   * The sums cannot tell which, so this assumes the case that cannot oversell: they were thrown
   * away, as far as the shelf had any units.
   */
  private long correction() {
    long supply = units + known.adjusted();
    long thrownAway = Math.min(known.writtenOff(), Math.max(0, supply));
    return supply - known.shipped() - thrownAway - Stock.onHand(known.stock());
  }

  private void apply(long difference, Instant at, Stock stock) {
    correct(difference, stock);
    if (difference != 0 || !at.equals(seen().countedAt())) {
      stock.markCounted(at);
    }
  }

  /** Even without a difference, available units cover a shortage. */
  private void correct(long difference, Stock stock) {
    ProductOptionRow row = stock.row();
    if (difference == 0 && Math.min(row.stock(), Stock.shortage(row)) == 0) {
      stock.context().guard(Table.PRODUCT_OPTIONS, row);
    } else {
      stock
          .context()
          .emit(EventType.STOCK_ADJUSTED, row.id(), 0, stock.correct(difference, reason));
    }
  }

  @Override
  public StockLevel read(StoreQueries queries, long resultId, Instant now) {
    return Stock.level(visible(queries.stock(resultId)));
  }
}

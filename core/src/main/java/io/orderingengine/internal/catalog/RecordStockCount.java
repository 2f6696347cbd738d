package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.ConflictingCount;
import io.orderingengine.catalog.CountTooOld;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.event.EventType;
import io.orderingengine.internal.engine.command.Command;
import io.orderingengine.internal.engine.command.Decision;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.engine.command.Fingerprint;
import io.orderingengine.internal.engine.command.IdempotentCommand;
import io.orderingengine.internal.engine.command.KeyedCommand;
import io.orderingengine.spi.CommandKeyRow;
import io.orderingengine.spi.IncomingStockRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.UniqueKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Sets an option's units on hand from a physical stock count.
 *
 * <p>The stock correction is calculated from one snapshot, and stays valid during concurrent sales.
 * Orders and cancellations only move units between available and reserved. Later shipments and
 * adjustments change the recorded and the physical stock equally. However, other stock counts,
 * write-offs, voided shipments and changes of the incoming units invalidate the correction. The
 * command detects them by checking the option's count version.
 *
 * <p>A count's time serves as its idempotency key, because later changes can hide whether a count
 * of that time is a duplicate or a correction. The next count with a time deletes that key.
 *
 * @param snapshot the option's stock, and its movements from the time {@code since} onward
 * @param incomingRow the option's row of incoming units, if any, read after the snapshot
 * @param expected the new incoming units, or null if found units replace them
 */
record RecordStockCount(
    StockCount count,
    StockMovements snapshot,
    List<IncomingStockRow> incomingRow,
    Instant since,
    @Nullable Long expected)
    implements IdempotentCommand<StockLevel> {
  /**
   * The maximum age of a stock count. It limits the number of later shipments that must be read.
   */
  static final Duration MAX_AGE = Duration.ofDays(7);

  static final String KIND = "count-stock";

  /** Creates the command, with the incoming units that the count leaves. */
  RecordStockCount(
      StockCount count,
      StockMovements snapshot,
      List<IncomingStockRow> incomingRow,
      Instant since) {
    this(count, snapshot, incomingRow, since, count.stillIncoming(snapshot));
  }

  /**
   * Returns whether this command only gives the option its row of incoming units, so that the count
   * must run again. Until that row exists, a delivery does not change the count version. It could
   * then commit just before the count announces the same units, and they would be on sale twice.
   */
  @Override
  public boolean onlyPrepares() {
    return expected != null && expected > 0 && incomingRow.isEmpty() && isNewest();
  }

  /** Returns this command, with its key if it has a time and is not superseded. */
  Command<StockLevel> keyed() {
    Instant countedAt = count.countedAt();
    return countedAt != null && (hasTimeOfLast() || (isNewest() && !onlyPrepares()))
        ? new KeyedCommand<>(this, keyText(countedAt))
        : this;
  }

  private String keyText(Instant countedAt) {
    return count.id().value() + "@" + countedAt;
  }

  /** Returns the key that this count makes obsolete, or null. */
  private @Nullable UniqueKey<CommandKeyRow> lastKey() {
    Instant last = snapshotRow().countedAt();
    return last == null || count.countedAt() == null || !isNewest() || onlyPrepares()
        ? null
        : Table.COMMAND_KEYS.key(scope(), KIND, keyText(last));
  }

  @Override
  public void describe(Fingerprint fingerprint) {
    fingerprint.number(count.onHand()).number(count.incoming());
  }

  private ProductOptionRow snapshotRow() {
    return snapshot.stock().option();
  }

  @Override
  public String kind() {
    return KIND;
  }

  @Override
  public RowKeys keys() {
    RowKeys keys =
        RowKeys.builder()
            .row(Table.PRODUCT_OPTIONS, snapshotRow().id())
            .rows(Table.INCOMING_STOCK, RowIds.of(incomingRow, IncomingStockRow::id))
            .rows(
                Table.SETTINGS,
                onlyPrepares() ? RowIds.of(SettingRow.INCOMING_STOCK) : RowIds.none())
            .build();
    UniqueKey<CommandKeyRow> lastKey = lastKey();
    return lastKey == null ? keys : keys.with(lastKey);
  }

  @Override
  public boolean needsFreshRows() {
    return true;
  }

  @Override
  public Decision<StockLevel> decide(DecisionContext context) {
    var stock = new StockEditor(snapshotRow().id(), context);
    ProductOptionRow row = stock.row();
    if (!Objects.equals(row.countedAt(), snapshotRow().countedAt())
        || !Objects.equals(row.countVersion(), snapshotRow().countVersion())) {
      return Decision.outdated();
    }
    IncomingStock incoming = IncomingStock.of(stock, incomingRow);

    long onHand = StockEditor.onHand(snapshot.stock(), incoming.units());
    Instant countedAt = count.countedAt();
    if (countedAt == null) {
      // If a shipment has the same timestamp as this stock count, date the count one microsecond
      // later, because the shipment happened first.
      Instant now = context.now();
      apply(
          count.onHand() - onHand,
          snapshot.shipped() > 0 && !now.isAfter(since) ? now.plus(1, ChronoUnit.MICROS) : now,
          stock,
          incoming);
    } else if (!isNewest()) {
      boolean differs = supply() != onHand || (expected != null && expected != incoming.units());
      // The last count has no key if it had no time, or if an earlier release has recorded it.
      return hasTimeOfLast() && countedAt.equals(since) && differs
          ? Decision.reject(new ConflictingCount(count.id(), countedAt))
          : new Decision.Replay<>(Decision.acceptAndRead(context, this, row.id()));
    } else if (countedAt.isBefore(since)) {
      return Decision.reject(new CountTooOld(ProductOptionId.of(row.id()), countedAt));
    } else {
      apply(supply() - onHand, countedAt, stock, incoming);
      deleteLastKey(context);
    }
    return Decision.acceptAndRead(context, this, row.id());
  }

  private void deleteLastKey(DecisionContext context) {
    UniqueKey<CommandKeyRow> key = lastKey();
    CommandKeyRow row = key == null ? null : context.find(key);
    if (row != null) {
      context.delete(Table.COMMAND_KEYS, row);
    }
  }

  private boolean hasTimeOfLast() {
    return Objects.equals(count.countedAt(), snapshotRow().countedAt());
  }

  /**
   * Returns whether the count was made after the option's last one. The opening stock is treated as
   * the first stock count, unless the option has never had a unit.
   */
  private boolean isNewest() {
    Instant countedAt = count.countedAt();
    Instant last = snapshotRow().countedAt();
    if (countedAt == null) {
      return true;
    }
    return last == null
        ? !countedAt.isBefore(snapshotRow().createdAt()) || isUntouched()
        : countedAt.isAfter(last);
  }

  /** Returns whether the shelf is empty, and nothing has changed it since the count. */
  private boolean isUntouched() {
    long incoming = incomingRow.stream().mapToLong(IncomingStockRow::units).sum();
    return StockEditor.onHand(snapshot.stock(), incoming) == 0
        && snapshot.shipped() == 0
        && snapshot.adjusted() == 0
        && snapshot.writtenOff() == 0;
  }

  /**
   * Returns the physical units that are on hand now according to the stock count.
   *
   * <p>A unit that was written off after the stock count was either already missing during the
   * count, or discarded afterwards. The two cases cannot be distinguished. To avoid overselling,
   * this method assumes that such units were discarded afterwards, up to the number of units that
   * the shipments have left on the shelf.
   */
  private long supply() {
    long supply = count.onHand() + snapshot.adjusted() - snapshot.shipped();
    return supply - Math.min(snapshot.writtenOff(), Math.max(0, supply));
  }

  private void apply(long difference, Instant at, StockEditor stock, IncomingStock incoming) {
    if (onlyPrepares()) {
      incoming.start();
      return;
    }
    String reason = count.reason();
    long found = expected == null ? difference : Math.min(difference, incoming.units() - expected);
    long arrived = incoming.receive(found, reason, /* isCounted= */ true);
    long announced = expected == null ? 0 : expected - incoming.units();
    if (arrived > 0 || announced != 0) {
      long added = announced == 0 ? 0 : incoming.announce(announced, reason);
      added += stock.correct(difference - arrived, reason);
      stock.context().emit(EventType.STOCK_ADJUSTED, stock.optionId(), 0, added);
    } else {
      correct(difference, reason, stock);
    }
    if (difference != 0 || !at.equals(snapshotRow().countedAt())) {
      stock.markCounted(at);
    }
  }

  /**
   * Adds {@code difference} to the units on hand. If the option has a stock shortage, available
   * units are used to cover the shortage, even if {@code difference} is zero.
   */
  static void correct(long difference, @Nullable String reason, StockEditor stock) {
    ProductOptionRow row = stock.row();
    if (difference == 0 && Math.min(row.stock(), StockEditor.shortage(row)) == 0) {
      stock.context().guard(Table.PRODUCT_OPTIONS, row);
    } else {
      stock
          .context()
          .emit(EventType.STOCK_ADJUSTED, row.id(), 0, stock.correct(difference, reason));
    }
  }

  @Override
  public StockLevel read(StoreQueries queries, long resultId, Instant now) {
    return requireVisible(StockEditor.level(resultId, queries));
  }

  @Override
  public Map<Long, StockLevel> readAll(StoreQueries queries, RowIds resultIds, Instant now) {
    return StockEditor.levels(resultIds, queries);
  }
}

package io.orderingengine.internal.command.catalog;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StockRows;
import io.orderingengine.spi.Table;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The stock of one option while a decision changes it, with its history. Used by one thread.
 *
 * <pre>
 * on hand = stock - shortage + reserved
 * </pre>
 *
 * <p>A stock cannot be negative, so the part below zero is stored as the shortage. Units that
 * arrive or come back cover the shortage first: an expiring order must not put units on sale that a
 * count did not find. The history has an entry for the part that the shortage takes, so its entries
 * always add up to the stock.
 */
public record Stock(long optionId, DecisionContext context) {
  /** The reason of the history entries for changes of the shortage. */
  public static final String SHORTAGE = "shortage";

  private static final String VOIDED_SHIPMENT = "voided shipment";
  private static final String NOT_RESTOCKED = "not restocked";

  public static StockLevel level(StockRows rows) {
    ProductOptionRow row = rows.option();
    return new StockLevel(
        ProductOptionId.of(row.id()), onHand(rows), rows.reserved(), row.stock(), shortage(row));
  }

  /** Returns the units on hand; negative if the shop has shipped units that no count has found. */
  static long onHand(StockRows rows) {
    return rows.option().stock() - shortage(rows.option()) + rows.reserved();
  }

  static long shortage(ProductOptionRow row) {
    return row.shortage() == null ? 0 : row.shortage();
  }

  /** Returns the option with the changes so far. */
  public ProductOptionRow row() {
    return context.get(Table.PRODUCT_OPTIONS, optionId);
  }

  /** Adds units that have arrived, or removes some, and returns the change of the stock. */
  long adjust(long units, @Nullable String reason) {
    return add(units, new Cause(null, reason, units));
  }

  /** Corrects the books by what a count has found, and returns the change of the stock. */
  long correct(long units, @Nullable String reason) {
    return add(units, new Cause(null, reason, 0));
  }

  /**
   * Adds the units that an order gives back.
   *
   * @param fromCustomer how many of them come back to the shelf; the others never left it
   */
  public void restock(long units, long fromCustomer, long orderId) {
    if (units > 0) {
      add(units, new Cause(orderId, null, fromCustomer));
    }
  }

  /** Removes reserved units that are lost. If there is a shortage, they are the missing ones. */
  public void writeOff(long reserved, long orderId) {
    lose(reserved);
    record(0, new Cause(orderId, null, -reserved));
  }

  /**
   * Records that a cancelled order gave back units, and that they were removed at once.
   *
   * @param reserved how many of them had not been shipped
   */
  public void discard(long units, long reserved, long orderId, @Nullable String reason) {
    lose(reserved);
    record(units, new Cause(orderId, null, -reserved));
    record(-units, new Cause(null, reason == null ? NOT_RESTOCKED : reason, 0));
  }

  private void lose(long reserved) {
    if (reserved > 0) {
      ProductOptionRow row = row();
      long shortage = Math.max(0, shortage(row) - reserved);
      context.update(
          Table.PRODUCT_OPTIONS, row, row.withShortage(shortage).withCount(row.countedAt()));
    }
  }

  /**
   * Reserves the units of a voided shipment again. They never left the shelf, so a count since the
   * shipment has put them on sale.
   */
  public void reserveAgain(long units, Instant shippedAt) {
    Instant countedAt = row().countedAt();
    if (countedAt != null && countedAt.isAfter(shippedAt)) {
      add(-units, new Cause(null, VOIDED_SHIPMENT, 0));
    }
    context.update(Table.PRODUCT_OPTIONS, row(), row().withCount(countedAt));
  }

  /** Records a count. Concurrent counts conflict, so that only one of them adds its difference. */
  void markCounted(Instant at) {
    ProductOptionRow row = row();
    Instant last = row.countedAt();
    context.update(
        Table.PRODUCT_OPTIONS, row, row.withCount(last == null || at.isAfter(last) ? at : last));
  }

  /** What a history entry says about a change; see {@link StockAdjustmentRow}. */
  private record Cause(@Nullable Long orderId, @Nullable String reason, long shelfUnits) {}

  private long add(long units, Cause cause) {
    ProductOptionRow row = row();
    long net = Math.addExact(row.stock() - shortage(row), units);
    long more = Math.max(0, net) - row.stock();
    ProductOptionRow after = row.plus(more, context.now()).withShortage(Math.max(0, -net));
    context.update(Table.PRODUCT_OPTIONS, row, after);
    record(units, cause);
    record(more - units, new Cause(null, SHORTAGE, 0));
    return more;
  }

  private void record(long units, Cause cause) {
    if (units != 0 || cause.shelfUnits != 0) {
      Long shelfUnits = cause.shelfUnits == 0 ? null : cause.shelfUnits;
      context.insert(
          Table.STOCK_ADJUSTMENTS,
          new StockAdjustmentRow(
              context.nextId(),
              optionId,
              units,
              context.now(),
              cause.orderId,
              cause.reason,
              shelfUnits));
    }
  }

  /** Returns whether a row only records a write-off for later counts, and is no stock change. */
  public static boolean isOnlyWriteOff(Row row) {
    return row instanceof StockAdjustmentRow entry && entry.units() == 0 && entry.orderId() != null;
  }
}

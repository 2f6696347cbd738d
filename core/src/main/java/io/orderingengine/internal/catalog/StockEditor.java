package io.orderingengine.internal.catalog;

import io.orderingengine.catalog.NotForSale;
import io.orderingengine.catalog.OutOfStock;
import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.ProductOptionNotFound;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.order.CheckoutItem;
import io.orderingengine.spi.IncomingStockRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StockRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Rejection;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Changes one option's stock and writes its stock history. Not thread-safe.
 *
 * <pre>
 * on hand = stock - shortage + reserved - incoming
 * </pre>
 *
 * <p>The stock cannot be negative, so any deficit is stored as the shortage. New and returned units
 * cover the shortage first, so that an expiring order cannot put units on sale that a count did not
 * find. Changes to the shortage get their own history entries, so the entries always add up to the
 * stock.
 */
public record StockEditor(long optionId, DecisionContext context) {
  /**
   * The reason that is stored in a stock history entry when the shortage (the deficit below zero
   * stock) changes.
   */
  public static final String SHORTAGE = "shortage";

  public static final String NOT_RESTOCKED = "not restocked";

  private static final String VOIDED_SHIPMENT = "voided shipment";

  /** Reads an option's stock level like {@link #levels}, or returns null. */
  public static @Nullable StockLevel level(long optionId, StoreQueries queries) {
    return levels(RowIds.of(optionId), queries).get(optionId);
  }

  /**
   * Reads the stock levels of the options that exist, by their ids.
   *
   * @throws StoreConflictException if the incoming units may have changed during the read
   */
  public static Map<Long, StockLevel> levels(RowIds optionIds, StoreQueries queries) {
    List<StockRows> stock = queries.stock(optionIds);
    Map<Long, IncomingStockRow> incoming =
        IncomingStock.rowsOf(stock.stream().map(StockRows::option).toList(), queries);
    Map<Long, @Nullable Long> versions = new HashMap<>();
    if (!incoming.isEmpty()) {
      queries
          .find(Table.PRODUCT_OPTIONS, RowIds.of(incoming.keySet(), Long::longValue))
          .forEach(again -> versions.put(again.id(), again.countVersion()));
    }
    Map<Long, StockLevel> levels = new HashMap<>();
    for (StockRows rows : stock) {
      ProductOptionRow row = rows.option();
      IncomingStockRow expected = incoming.get(row.id());
      if (expected != null && !Objects.equals(row.countVersion(), versions.get(row.id()))) {
        throw new StoreConflictException("option " + row.id() + " changed while it was read");
      }
      long onHand = onHand(rows, expected == null ? 0 : expected.units());
      levels.put(
          row.id(),
          new StockLevel(
              ProductOptionId.of(row.id()), onHand, rows.reserved(), row.stock(), shortage(row)));
    }
    return levels;
  }

  /**
   * Returns the number of units on hand. The number is negative if more units were shipped than the
   * last stock count found.
   */
  public static long onHand(StockRows rows, long incoming) {
    return rows.option().stock() - shortage(rows.option()) + rows.reserved() - incoming;
  }

  /** Returns why an item cannot be sold from this option, which may be missing, or null. */
  public static @Nullable Rejection checkAvailable(
      CheckoutItem item, @Nullable ProductOptionRow option) {
    if (option == null) {
      return new ProductOptionNotFound(item.optionId());
    }
    if (!option.onSale()) {
      return new NotForSale(item.optionId());
    }
    return checkSale(option, item.quantity());
  }

  /**
   * Returns why this many units cannot be sold, or null. A race can leave an option with both stock
   * and a shortage until a second commit, and the shortage has the first claim.
   */
  public static @Nullable Rejection checkSale(ProductOptionRow option, long units) {
    long available = Math.max(0, option.stock() - shortage(option));
    return available < units
        ? new OutOfStock(ProductOptionId.of(option.id()), units, available)
        : null;
  }

  /** Returns why this many units cannot be taken from the stock, or null. */
  public static @Nullable Rejection checkStock(ProductOptionRow option, long units) {
    return option.stock() < units
        ? new OutOfStock(ProductOptionId.of(option.id()), units, option.stock())
        : null;
  }

  public static long shortage(ProductOptionRow row) {
    return row.shortage() == null ? 0 : row.shortage();
  }

  /** Returns the option's row, including the changes made so far. */
  public ProductOptionRow row() {
    return context.get(Table.PRODUCT_OPTIONS, optionId);
  }

  /** Adds or removes physical units, and returns the change in available stock. */
  public long adjust(long units, @Nullable String reason) {
    return add(units, new Cause(null, reason, units));
  }

  /**
   * Applies the difference between the counted units and the recorded units. Returns the change in
   * available stock.
   */
  public long correct(long units, @Nullable String reason) {
    return add(units, new Cause(null, reason, 0));
  }

  /**
   * Restocks units of an order.
   *
   * @param fromCustomer how many of the units the customer returned; the rest were never shipped
   */
  public void restock(long units, long fromCustomer, long orderId) {
    if (units > 0) {
      add(units, new Cause(orderId, null, fromCustomer));
    }
  }

  /**
   * Writes off reserved units that are lost. Also reduces any stock shortage, because the lost
   * units are assumed to be part of that shortage.
   */
  public void writeOff(long reserved, long orderId) {
    lose(reserved);
    record(0, new Cause(orderId, null, -reserved));
  }

  /**
   * Records that a cancelled order's units were released and immediately discarded.
   *
   * @param reserved how many of the units had not been shipped
   */
  public void discard(long units, long reserved, long orderId, @Nullable String reason) {
    if (reserved == 0 && units > 0) {
      // On InnoDB, the entries' foreign key would otherwise lock the option after the order.
      context.guard(Table.PRODUCT_OPTIONS, row());
    }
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
   * Reserves the units of a voided shipment again. The units never left the shelf, so a stock count
   * taken after the shipment would have added them to the available stock. If there was such a
   * stock count, this method subtracts the units from the available stock.
   */
  public void reserveAgain(long units, Instant shippedAt) {
    Instant countedAt = row().countedAt();
    if (countedAt != null && countedAt.isAfter(shippedAt)) {
      add(-units, new Cause(null, VOIDED_SHIPMENT, 0));
    }
    context.update(Table.PRODUCT_OPTIONS, row(), row().withCount(countedAt));
  }

  /**
   * Records the time of a stock count. Concurrent stock counts conflict on this update, so only one
   * of them corrects the stock.
   */
  public void markCounted(Instant at) {
    ProductOptionRow row = row();
    Instant last = row.countedAt();
    context.update(
        Table.PRODUCT_OPTIONS, row, row.withCount(last == null || at.isAfter(last) ? at : last));
  }

  /** The details of a stock history entry; see {@link StockAdjustmentRow}. */
  record Cause(@Nullable Long orderId, @Nullable String reason, long shelfUnits) {}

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

  void record(long units, Cause cause) {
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

  /**
   * Returns whether a row is a write-off entry that leaves the stock unchanged. Such entries exist
   * only as input for later stock counts.
   */
  public static boolean isOnlyWriteOff(Row row) {
    return row instanceof StockAdjustmentRow entry && entry.units() == 0 && entry.orderId() != null;
  }
}

package io.orderingengine.internal.command.catalog;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.catalog.StockLevel;
import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StockRows;
import io.orderingengine.spi.Table;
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

  /**
   * Adds units, or removes some.
   *
   * @param orderId the order that gives them back, or null
   * @return the change of the stock
   */
  public long add(long units, @Nullable Long orderId, @Nullable String reason) {
    ProductOptionRow row = row();
    long net = Math.addExact(row.stock() - shortage(row), units);
    long more = Math.max(0, net) - row.stock();
    ProductOptionRow after = row.plus(more, context.now()).withShortage(Math.max(0, -net));
    context.update(Table.PRODUCT_OPTIONS, row, after);
    record(units, orderId, reason);
    record(more - units, null, SHORTAGE);
    return more;
  }

  /** Makes concurrent counts conflict, so that only one of them adds its difference. */
  void markCounted() {
    context.update(Table.PRODUCT_OPTIONS, row(), row().counted(context.now()));
  }

  /** Lowers the shortage by reserved units that an order gives up without restocking them. */
  public void cancelShortage(long units) {
    if (units > 0) {
      ProductOptionRow row = row();
      context.update(
          Table.PRODUCT_OPTIONS, row, row.withShortage(Math.max(0, shortage(row) - units)));
    }
  }

  /** Records that a cancelled order gave back units, and that they were removed at once. */
  public void writeOff(long units, long orderId, @Nullable String reason) {
    record(units, orderId, null);
    record(-units, null, reason == null ? NOT_RESTOCKED : reason);
  }

  private void record(long units, @Nullable Long orderId, @Nullable String reason) {
    if (units != 0) {
      context.insert(
          Table.STOCK_ADJUSTMENTS,
          new StockAdjustmentRow(
              context.nextId(), optionId, units, context.now(), orderId, reason));
    }
  }
}

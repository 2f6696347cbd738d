package io.orderingengine.catalog;

import io.orderingengine.support.Require;
import org.jspecify.annotations.Nullable;

/**
 * One line of a stock feed. {@link Catalog#setStockLevels} checks its values, so that a wrong line
 * stops no other. Immutable.
 *
 * @param sku the option's exact external id
 * @param onHand the units on the shelf, including the reserved ones
 * @param incoming the units that are expected, sold or not; null if the feed does not state them
 */
public record StockLine(String sku, long onHand, @Nullable Long incoming) {
  /** Creates a line. The SKU must not be null. */
  public StockLine {
    Require.present("sku", sku);
  }

  /** Returns a line that works like {@link Catalog#setStockOnHand}. */
  public static StockLine of(String sku, long onHand) {
    return new StockLine(sku, onHand, null);
  }

  /** Returns a line that works like {@link Catalog#setStockLevel}. */
  public static StockLine of(String sku, long onHand, long incoming) {
    return new StockLine(sku, onHand, incoming);
  }
}

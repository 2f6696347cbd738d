package io.orderingengine.contract.stock;

import org.junit.jupiter.api.Nested;

/** The tests of the stock, its counts, and the orders that wait for it. */
public abstract class StockContracts {

  @Nested
  class StockHistory extends StockHistoryContract {}

  @Nested
  class StockCounts extends StockCountsContract {}

  @Nested
  class StockFeed extends StockFeedContract {}

  @Nested
  class IncomingStock extends IncomingStockContract {}

  @Nested
  class MissingUnits extends MissingUnitsContract {}

  @Nested
  class Shelf extends ShelfContract {}
}

package io.orderingengine.spi;

import io.orderingengine.value.Position;
import java.time.Instant;
import java.util.Objects;

/**
 * An option's stock, and what has changed its units on hand since a time, from one snapshot. Units
 * that left at exactly that time are included; units that arrived then are not.
 *
 * @param shipped the units in shipments that were not voided
 * @param adjusted the sum of the {@link StockAdjustmentRow#shelfUnits} of manual adjustments and
 *     returns
 * @param writtenOff the reserved units that orders have given up without restocking them
 */
public record StockMovements(StockRows stock, long shipped, long adjusted, long writtenOff) {
  /**
   * Computes the stock movements by scanning the tables. The caller must check that the stock did
   * not change during the scan.
   */
  static StockMovements scan(StoreQueries queries, StockRows stock, Instant since) {
    long option = stock.option().id();
    long adjusted = 0;
    long writtenOff = 0;
    var all = new Keyset(false, new Position(since, 0), Integer.MAX_VALUE);
    for (StockAdjustmentRow row : queries.stockAdjustments(option, all)) {
      long units = Objects.requireNonNullElse(row.shelfUnits(), 0L);
      if (units < 0 && row.orderId() != null) {
        writtenOff -= units;
      } else if (units < 0 || row.createdAt().isAfter(since)) {
        adjusted += units;
      }
    }
    return new StockMovements(stock, shippedSince(queries, option, since), adjusted, writtenOff);
  }

  private static long shippedSince(StoreQueries queries, long option, Instant since) {
    long shipped = 0;
    for (OrderRows order : queries.orderChunk(0, Integer.MAX_VALUE)) {
      shipped +=
          order.shipmentItems(id -> queries.ofOrders(Table.SHIPMENT_ITEMS, RowIds.of(id))).stream()
              .filter(line -> line.productDetailId() == option && line.voidedAt() == null)
              .filter(line -> !line.createdAt().isBefore(since))
              .mapToLong(ShipmentItemRow::quantity)
              .sum();
    }
    return shipped;
  }
}

package io.orderingengine.spi;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.value.Position;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Computes the stock of options from their orders and adjustments, one option at a time. */
record StockScan(StoreQueries queries) {
  List<StockRows> stock(RowIds optionIds) {
    List<StockRows> found = new ArrayList<>();
    for (long id : optionIds.toArray()) {
      ProductOptionRow option = queries.find(Table.PRODUCT_OPTIONS, id);
      if (option != null) {
        found.add(new StockRows(option, reserved(id)));
        requireUnchanged(id, option, queries.find(Table.PRODUCT_OPTIONS, id));
      }
    }
    return found;
  }

  List<StockMovements> since(RowIds optionIds, Instant since) {
    List<StockMovements> found = new ArrayList<>();
    for (long id : optionIds.toArray()) {
      for (StockRows stock : stock(RowIds.of(id))) {
        found.add(movements(stock, since));
        requireUnchanged(id, List.of(stock), stock(RowIds.of(id)));
      }
    }
    return found;
  }

  private static void requireUnchanged(long optionId, Object before, @Nullable Object after) {
    if (!before.equals(after)) {
      throw new StoreConflictException("option " + optionId + " changed while it was read");
    }
  }

  private List<OrderRows> ordersOf(long optionId) {
    List<OrderItemRow> items =
        queries.orderItems(optionId, new Keyset(false, null, Integer.MAX_VALUE));
    return queries.orders(RowIds.of(items, OrderItemRow::orderId));
  }

  private long reserved(long optionId) {
    long reserved = 0;
    for (OrderRows order : ordersOf(optionId)) {
      for (OrderItemRow item : order.items()) {
        reserved += item.productDetailId() == optionId ? order.reserved(item) : 0;
      }
    }
    return reserved;
  }

  private StockMovements movements(StockRows stock, Instant since) {
    long optionId = stock.option().id();
    long adjusted = 0;
    long writtenOff = 0;
    long delivered = 0;
    var all = new Keyset(false, new Position(since, 0), Integer.MAX_VALUE);
    for (StockAdjustmentRow row : queries.stockAdjustments(optionId, all)) {
      long units = Objects.requireNonNullElse(row.shelfUnits(), 0L);
      if (units < 0 && row.orderId() != null) {
        writtenOff -= units;
      } else if (units < 0 || row.createdAt().isAfter(since)) {
        adjusted += units;
        delivered += row.orderId() == null ? Math.max(0, units) : 0;
      }
    }
    return new StockMovements(stock, shipped(optionId, since), adjusted, writtenOff, delivered);
  }

  private long shipped(long optionId, Instant since) {
    long shipped = 0;
    for (OrderRows order : ordersOf(optionId)) {
      shipped +=
          order.shipmentItems(id -> queries.ofOrders(Table.SHIPMENT_ITEMS, RowIds.of(id))).stream()
              .filter(line -> line.productDetailId() == optionId && line.voidedAt() == null)
              .filter(line -> !line.createdAt().isBefore(since))
              .mapToLong(ShipmentItemRow::quantity)
              .sum();
    }
    return shipped;
  }
}

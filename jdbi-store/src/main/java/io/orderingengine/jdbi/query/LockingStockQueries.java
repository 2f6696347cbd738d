package io.orderingengine.jdbi.query;

import static java.util.stream.Collectors.toMap;

import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.spi.IncomingStockRow;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.StockRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Reads the latest stock of options in an application's transaction, whose snapshot may be old. A
 * locking read of the sums can hold all unshipped orders of the shop. So this class locks only the
 * options, which stops their sales, and then adds up their orders on another connection.
 */
record LockingStockQueries(
    QueryRunner connections, StoreTables tables, StockQueries locking, StoreQueries rows) {
  List<StockRows> stock(RowIds ids) {
    List<ProductOptionRow> options = rows.find(Table.PRODUCT_OPTIONS, ids);
    RowIds locked = RowIds.of(options, ProductOptionRow::id);
    return connections
        .readOutside(outside -> on(outside).stock(locked))
        .map(committed -> withReserved(options, committed))
        .orElseGet(() -> locking.stock(locked));
  }

  private static List<StockRows> withReserved(
      List<ProductOptionRow> options, List<StockRows> committed) {
    Map<Long, Long> reserved =
        committed.stream().collect(toMap(each -> each.option().id(), StockRows::reserved));
    return options.stream()
        .map(option -> new StockRows(option, reserved.getOrDefault(option.id(), 0L)))
        .toList();
  }

  List<StockMovements> since(RowIds ids, Instant since) {
    List<ProductOptionRow> options = rows.find(Table.PRODUCT_OPTIONS, ids);
    RowIds locked = RowIds.of(options, ProductOptionRow::id);
    return connections
        .readOutside(outside -> on(outside).since(locked, since))
        .map(committed -> withOwnChanges(options, since, committed))
        .orElseGet(() -> locking.since(locked, since));
  }

  /** Adds this transaction's adjustments; no other transaction can have changed a locked option. */
  private List<StockMovements> withOwnChanges(
      List<ProductOptionRow> options, Instant since, List<StockMovements> committed) {
    Map<Long, StockMovements> byId = new HashMap<>();
    committed.forEach(each -> byId.put(each.stock().option().id(), each));
    Set<ProductOptionRow> changed = new HashSet<>(options);
    committed.forEach(each -> changed.remove(each.stock().option()));
    for (StockMovements own :
        locking.adjustmentsSince(RowIds.of(changed, ProductOptionRow::id), since)) {
      ProductOptionRow option = own.stock().option();
      StockMovements ofOrders = byId.getOrDefault(option.id(), own);
      byId.put(
          option.id(),
          new StockMovements(
              new StockRows(option, ofOrders.stock().reserved()),
              ofOrders.shipped(),
              own.adjusted(),
              own.writtenOff(),
              own.delivered()));
    }
    return List.copyOf(byId.values());
  }

  /**
   * Returns the ids of the options' rows of incoming units, or nothing without another connection.
   * A locking read of a missing row would lock the gap, and two transactions that then insert their
   * rows would deadlock.
   */
  Optional<RowIds> incomingRows(RowIds options) {
    Function<QueryRunner, RowIds> find =
        runner ->
            RowIds.of(
                new SqlStoreQueries(runner, tables).findByKeys(Table.INCOMING_STOCK, options),
                IncomingStockRow::id);
    return connections.readOutside(find).map(committed -> committed.and(find.apply(connections)));
  }

  private StockQueries on(QueryRunner outside) {
    return new StockQueries(new SelectRunner(outside, tables, ""));
  }
}

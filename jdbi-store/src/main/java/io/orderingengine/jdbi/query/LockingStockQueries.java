package io.orderingengine.jdbi.query;

import io.orderingengine.jdbi.database.StoreTables;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StockMovements;
import io.orderingengine.spi.StockRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads an option's latest stock in an application's transaction, whose snapshot may be old. A
 * locking read of the sums can hold all unshipped orders of the shop. So this class locks only the
 * option, which stops its sales, and then adds up its orders on another connection.
 */
record LockingStockQueries(
    QueryRunner connections, StoreTables tables, StockQueries locking, StoreQueries rows) {
  @Nullable StockRows stock(long optionId) {
    ProductOptionRow option = rows.find(Table.PRODUCT_OPTIONS, optionId);
    if (option == null) {
      return null;
    }
    return connections
        .readOutside(
            outside -> {
              StockRows committed = on(outside).stock(optionId);
              return new StockRows(option, committed == null ? 0 : committed.reserved());
            })
        .orElseGet(() -> Objects.requireNonNull(locking.stock(optionId)));
  }

  @Nullable StockMovements since(long optionId, Instant since) {
    ProductOptionRow option = rows.find(Table.PRODUCT_OPTIONS, optionId);
    if (option == null) {
      return null;
    }
    return connections
        .readOutside(outside -> Optional.ofNullable(on(outside).since(optionId, since)))
        .map(committed -> withOwnChanges(option, since, committed.orElse(null)))
        .orElseGet(() -> Objects.requireNonNull(locking.since(optionId, since)));
  }

  /** Only this transaction can have changed the locked option, and may have added adjustments. */
  private StockMovements withOwnChanges(
      ProductOptionRow option, Instant since, @Nullable StockMovements committed) {
    if (committed == null) {
      return locking.withAdjustments(new StockRows(option, 0), 0, since);
    }
    return option.equals(committed.stock().option())
        ? committed
        : locking.withAdjustments(
            new StockRows(option, committed.stock().reserved()), committed.shipped(), since);
  }

  /**
   * Returns whether none of the options has a row of incoming units. A locking read would lock the
   * gap, and two transactions that then insert their rows would deadlock.
   */
  boolean lackIncoming(RowIds options) {
    Function<QueryRunner, Boolean> isAbsent =
        runner ->
            new SqlStoreQueries(runner, tables).findByKeys(Table.INCOMING_STOCK, options).isEmpty();
    return isAbsent.apply(connections) && connections.readOutside(isAbsent).orElse(false);
  }

  private StockQueries on(QueryRunner outside) {
    return new StockQueries(new SelectRunner(outside, tables, ""));
  }
}

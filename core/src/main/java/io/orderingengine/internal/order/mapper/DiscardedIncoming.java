package io.orderingengine.internal.order.mapper;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.catalog.IncomingStock;
import io.orderingengine.internal.catalog.StockEditor;
import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.order.model.Effects;
import io.orderingengine.spi.IncomingStockRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.ProductOptionRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.WaitingUnits;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Takes the units that an order gives up without restocking from the incoming units, as far as they
 * were waiting for stock. The shelf never had them. Such units count as having arrived just before
 * they are written off, so the write-off and late counts need no case of their own. Their entry has
 * a fixed reason, so that the history tells them from a delivery.
 */
record DiscardedIncoming(OrderRows order, DecisionContext context) {
  /** Returns false if it has asked for further rows. Call it before any effect is written. */
  boolean receive(List<Effects.OnStock> effects) {
    Map<Long, Long> discarded = new TreeMap<>();
    for (Effects.OnStock effect : effects) {
      if (effect instanceof Effects.Lose lost) {
        discarded.merge(lost.optionId(), lost.units(), Long::sum);
      } else if (effect instanceof Effects.Discard discard && discard.reserved() > 0) {
        discarded.merge(discard.optionId(), discard.reserved(), Long::sum);
      }
    }
    discarded.entrySet().removeIf(each -> !mayBeIncoming(each.getKey(), each.getValue()));
    List<WaitingUnits> waiting = discarded.isEmpty() ? List.of() : lookUp(discarded.keySet());
    if (waiting == null) {
      return false;
    }
    waiting.stream()
        .collect(
            Collectors.toMap(WaitingUnits::optionId, WaitingUnits::units, Long::sum, TreeMap::new))
        .forEach((option, units) -> receive(option, discarded.getOrDefault(option, 0L), units));
    return true;
  }

  /** Returns false for units that a shortage covers, so that their refund reads no queue. */
  private boolean mayBeIncoming(long option, long discarded) {
    ProductOptionRow row = new StockEditor(option, context).row();
    return row.countVersion() != null && discarded > StockEditor.shortage(row);
  }

  /**
   * Reads the waiting units without a guard, so that the orders of one option can share a commit.
   * Reads them again only after a stock count. That query never locks, so an application's
   * transaction whose snapshot is older than the count must be repeated.
   */
  private @Nullable List<WaitingUnits> lookUp(Set<Long> options) {
    RowIds ids = RowIds.of(options, id -> id);
    List<Optional<Instant>> counts = lastCounts(options, context);
    boolean seesCounts = counts.equals(lastCounts(options, context.snapshot()));
    return context
        .later()
        .lookUp(
            List.of(WaitingUnits.class, options, counts),
            queries -> {
              RowIds withIncoming =
                  RowIds.of(IncomingStock.find(ids, queries), IncomingStockRow::productDetailId);
              if (withIncoming.isEmpty()) {
                return List.<WaitingUnits>of();
              }
              if (!seesCounts) {
                throw new HostTransactionLostException(
                    new StoreConflictException("a stock count is newer than the snapshot"));
              }
              return queries.waitingUnits(RowIds.of(order.order().id())).stream()
                  .filter(each -> withIncoming.indexOf(each.optionId()) >= 0)
                  .toList();
            },
            found -> {
              RowKeys.Builder keys = RowKeys.builder();
              found.forEach(each -> keys.row(Table.INCOMING_STOCK.key(each.optionId())));
              return keys.build();
            });
  }

  private static List<Optional<Instant>> lastCounts(Set<Long> options, Rows rows) {
    return options.stream()
        .map(id -> Optional.ofNullable(rows.find(Table.PRODUCT_OPTIONS, id)))
        .map(option -> option.map(ProductOptionRow::countedAt))
        .toList();
  }

  /**
   * Removes discarded units from the incoming ones. A shortage and the order's ready units count
   * first, because only they can be lost or damaged.
   */
  private void receive(long option, long discarded, long waiting) {
    long reserved =
        order.items().stream()
            .filter(item -> item.productDetailId() == option)
            .mapToLong(order::reserved)
            .sum();
    var stock = new StockEditor(option, context);
    long units = discarded - (reserved - waiting) - StockEditor.shortage(stock.row());
    var unused =
        IncomingStock.of(stock).receive(units, StockEditor.NOT_RESTOCKED, /* isCounted= */ false);
  }
}

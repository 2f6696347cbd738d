package io.orderingengine.internal.command.order;

import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.WriteOffRow;
import java.util.List;

/** The write-offs of one or more orders. A write-off is only a mark: no amount depends on it. */
public record WriteOffs(List<WriteOffRow> rows) {
  static final WriteOffs NONE = new WriteOffs(List.of());

  public static WriteOffs read(RowIds orderIds, StoreQueries queries) {
    return orderIds.isEmpty()
        ? NONE
        : new WriteOffs(
            OptionalTables.read(Table.WRITE_OFFS, queries, () -> queries.writeOffs(orderIds)));
  }

  /**
   * Returns whether the order's amount due is written off. A later reversal, a higher amount due or
   * a voided shipment makes the order open work again.
   */
  public boolean cover(OrderFacts order) {
    return order.units().unitsToShip() == 0
        && rows.stream()
            .filter(row -> row.orderId() == order.id())
            .anyMatch(
                row -> row.reversals() >= order.reversals() && row.amount() >= order.amountDue());
  }
}

package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.WriteOffEndRow;
import io.orderingengine.spi.WriteOffRow;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The write-offs of one or more orders.
 *
 * @param ended the ids of the write-offs that no longer apply
 * @param canEnd false if the store lacks the table of ended write-offs
 */
public record WriteOffs(List<WriteOffRow> rows, Set<Long> ended, boolean canEnd) {
  static final WriteOffs NONE = new WriteOffs(List.of(), Set.of(), false);

  public static WriteOffs read(RowIds orderIds, StoreQueries queries) {
    List<WriteOffRow> rows =
        orderIds.isEmpty()
            ? List.of()
            : OptionalTables.read(Table.WRITE_OFFS, queries, () -> queries.writeOffs(orderIds));
    if (rows.isEmpty() || !OptionalTables.exists(Table.WRITE_OFF_ENDS, queries)) {
      return new WriteOffs(rows, Set.of(), false);
    }
    List<WriteOffEndRow> ends =
        queries.ofOrders(Table.WRITE_OFF_ENDS, RowIds.of(rows, WriteOffRow::orderId));
    return new WriteOffs(
        rows, ends.stream().map(WriteOffEndRow::writeOffId).collect(Collectors.toSet()), true);
  }

  public WriteOffs of(long orderId) {
    return new WriteOffs(
        rows.stream().filter(row -> row.orderId() == orderId).toList(), ended, canEnd);
  }

  /**
   * Returns whether the order's amount due is written off. A higher amount due or a voided shipment
   * makes the order open work again, and so does a later reversal, except on an invoice.
   */
  public boolean cover(OrderFacts order) {
    boolean isInvoice = order.status() == OrderStatus.PLACED;
    return order.units().unitsToShip() == 0
        && inEffect(order)
            .anyMatch(
                row ->
                    (isInvoice || row.reversals() >= order.reversals())
                        && row.amount() >= order.amountDue());
  }

  /**
   * Ends the order's write-offs, so that they do not apply again when the order is shipped again.
   */
  void end(OrderFacts order, DecisionContext context) {
    if (canEnd) {
      inEffect(order)
          .map(row -> new WriteOffEndRow(context.nextId(), order.id(), row.id(), context.now()))
          .forEach(end -> context.insert(Table.WRITE_OFF_ENDS, end));
    }
  }

  private Stream<WriteOffRow> inEffect(OrderFacts order) {
    return rows.stream().filter(row -> row.orderId() == order.id() && !ended.contains(row.id()));
  }
}

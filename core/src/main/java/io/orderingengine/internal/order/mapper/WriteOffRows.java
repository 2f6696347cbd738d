package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.internal.order.model.WriteOffs;
import io.orderingengine.internal.rows.DecisionContext;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.WriteOffEndRow;
import io.orderingengine.spi.WriteOffRow;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The stored write-offs of one or more orders.
 *
 * @param ended the ids of the write-offs that no longer apply
 * @param canEnd false if the store lacks the table of ended write-offs
 */
public record WriteOffRows(List<WriteOffRow> rows, Set<Long> ended, boolean canEnd) {
  static final WriteOffRows NONE = new WriteOffRows(List.of(), Set.of(), false);

  public static WriteOffRows read(RowIds orderIds, StoreQueries queries) {
    List<WriteOffRow> rows =
        orderIds.isEmpty()
            ? List.of()
            : OptionalTables.read(Table.WRITE_OFFS, queries, () -> queries.writeOffs(orderIds));
    if (rows.isEmpty() || !OptionalTables.exists(Table.WRITE_OFF_ENDS, queries)) {
      return new WriteOffRows(rows, Set.of(), false);
    }
    List<WriteOffEndRow> ends =
        queries.ofOrders(Table.WRITE_OFF_ENDS, RowIds.of(rows, WriteOffRow::orderId));
    return new WriteOffRows(
        rows, ends.stream().map(WriteOffEndRow::writeOffId).collect(Collectors.toSet()), true);
  }

  public WriteOffRows of(long orderId) {
    return new WriteOffRows(
        rows.stream().filter(row -> row.orderId() == orderId).toList(), ended, canEnd);
  }

  /** Returns whether the order's amount due is written off. */
  public boolean cover(OrderFacts order) {
    return decode(order.id().value()).cover(order);
  }

  WriteOffs decode(long orderId) {
    return rows.isEmpty()
        ? WriteOffs.NONE
        : new WriteOffs(
            inEffect(orderId).stream()
                .map(row -> new WriteOffs.WriteOff(row.amount(), row.reversals()))
                .toList());
  }

  private List<WriteOffRow> inEffect(long orderId) {
    return rows.stream()
        .filter(row -> row.orderId() == orderId && !ended.contains(row.id()))
        .toList();
  }

  /** Writes a change, which either adds to an order's write-offs or ends all of them. */
  void write(long orderId, WriteOffs after, DecisionContext context) {
    List<WriteOffRow> stored = rows.isEmpty() ? rows : inEffect(orderId);
    for (int i = stored.size(); i < after.all().size(); i++) {
      WriteOffs.WriteOff added = after.all().get(i);
      context.insert(
          Table.WRITE_OFFS,
          new WriteOffRow(
              context.nextId(), orderId, added.amount(), added.reversals(), context.now()));
    }
    if (canEnd && after.all().isEmpty()) {
      stored.forEach(
          row ->
              context.insert(
                  Table.WRITE_OFF_ENDS,
                  new WriteOffEndRow(context.nextId(), orderId, row.id(), context.now())));
    }
  }
}

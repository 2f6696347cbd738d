package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.internal.order.model.WriteOffs;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.Table;
import io.orderingengine.spi.WriteOffEndRow;
import io.orderingengine.spi.WriteOffRow;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The stored write-offs of an order.
 *
 * @param ended the ids of the write-offs that no longer apply
 */
public record WriteOffRows(List<WriteOffRow> rows, Set<Long> ended) {
  private static final WriteOffRows NONE = new WriteOffRows(List.of(), Set.of());

  public static WriteOffRows of(LoadedOrder order) {
    List<WriteOffRow> rows = order.get(Table.WRITE_OFFS);
    return rows.isEmpty()
        ? NONE
        : new WriteOffRows(
            rows,
            order.get(Table.WRITE_OFF_ENDS).stream()
                .map(WriteOffEndRow::writeOffId)
                .collect(Collectors.toSet()));
  }

  /**
   * Returns whether an amount may have been due. An imported order can be shipped unpaid without
   * having been accepted.
   */
  static boolean arePossible(LoadedOrder order) {
    OrderRow row = order.row();
    return row.acceptedAt() != null
        || (row.status() == OrderStatus.PLACED
            ? row.shippedAt() != null
            : new OrderOutline(order.rows()).shortfall() > 0)
        || order.get(Table.REPAYMENTS).stream().anyMatch(LedgerEntryEncoding::mayCauseDebt);
  }

  /** Returns whether the order's amount due is written off. */
  public boolean cover(OrderFacts order) {
    return decode().cover(order);
  }

  WriteOffs decode() {
    return rows.isEmpty()
        ? WriteOffs.NONE
        : new WriteOffs(
            inEffect().stream()
                .map(row -> new WriteOffs.WriteOff(row.amount(), row.reversals()))
                .toList());
  }

  private List<WriteOffRow> inEffect() {
    return rows.stream().filter(row -> !ended.contains(row.id())).toList();
  }

  /** Writes a change, which either adds to an order's write-offs or ends all of them. */
  void write(long orderId, WriteOffs after, DecisionContext context) {
    List<WriteOffRow> stored = rows.isEmpty() ? rows : inEffect();
    for (int i = stored.size(); i < after.all().size(); i++) {
      WriteOffs.WriteOff added = after.all().get(i);
      context.insert(
          Table.WRITE_OFFS,
          new WriteOffRow(
              context.nextId(), orderId, added.amount(), added.reversals(), context.now()));
    }
    if (after.all().isEmpty()) {
      stored.forEach(
          row ->
              context.insert(
                  Table.WRITE_OFF_ENDS,
                  new WriteOffEndRow(context.nextId(), orderId, row.id(), context.now())));
    }
  }
}

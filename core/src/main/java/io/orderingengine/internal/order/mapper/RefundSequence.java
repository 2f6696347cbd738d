package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.engine.command.DecisionContext;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import java.util.Comparator;
import java.util.List;

/**
 * Keeps the refunds of an order with tax rates in the sequence of their commits, because the tax of
 * each depends on those before it. {@link ChangeSequence} dates a command after its order's last
 * change, except at the time of the checkout or if clocks differ by days. Only those cases cost a
 * read.
 */
public final class RefundSequence {
  public static final Comparator<RefundRow> OLDEST_FIRST =
      Comparator.comparing(RefundRow::createdAt).thenComparingLong(RefundRow::id);

  private RefundSequence() {}

  /** Lets the decision's refund sort last. Returns false if that needs later reads. */
  public static boolean append(PrefetchedOrder prefetched, DecisionContext context) {
    OrderRows rows = prefetched.current(context);
    OrderRow order = rows.order();
    boolean isFirst =
        order.otherRefunds() == null
            && rows.items().stream().allMatch(item -> item.refunded() == 0);
    if (isFirst || context.now().isAfter(order.modifiedAt())) {
      return true;
    }
    RowIds id = RowIds.of(order.id());
    Boolean hasRates =
        context
            .later()
            .lookUp(
                "has rates",
                queries -> !OrderLoader.table(Table.ORDER_TAXES, id, queries).isEmpty());
    if (hasRates == null || !hasRates) {
      return hasRates != null;
    }
    List<RefundRow> earlier =
        context
            .later()
            .lookUp(
                "refunds of version " + order.version(),
                queries -> queries.ofOrders(Table.REFUNDS, id));
    if (earlier == null) {
      return false;
    }
    earlier.stream()
        .max(OLDEST_FIRST)
        .filter(last -> sortsAfterNewRows(last, context))
        .ifPresent(last -> context.dateAfter(last.createdAt()));
    return true;
  }

  private static boolean sortsAfterNewRows(RefundRow row, DecisionContext context) {
    return row.createdAt().equals(context.now())
        ? row.id() > context.nextId()
        : row.createdAt().isAfter(context.now());
  }
}

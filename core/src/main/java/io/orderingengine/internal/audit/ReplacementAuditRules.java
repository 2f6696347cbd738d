package io.orderingengine.internal.audit;

import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderReplacementRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The audit rules that compare each replacement with its two orders. */
final class ReplacementAuditRules {
  private final StoreQueries queries;
  private final SumComparison cancelled;
  private final SumComparison successors;

  ReplacementAuditRules(SumComparisons comparisons, StoreQueries queries) {
    this.queries = queries;
    cancelled = comparisons.of("cancellation of replaced order");
    successors = comparisons.of("successor of replaced order");
  }

  void replacements(List<OrderReplacementRow> chunk) {
    Map<Long, OrderRow> orders = orders(chunk);
    for (OrderReplacementRow link : chunk) {
      long id = link.replacedOrderId();
      OrderRow old = orders.get(id);

      cancelled.expected(id, 1);
      cancelled.actual(id, old != null && old.status() == OrderStatus.CANCELLED ? 1 : 0);
      successors.expected(id, 1);
      successors.actual(id, orders.containsKey(link.orderId()) ? 1 : 0);
    }
  }

  private Map<Long, OrderRow> orders(List<OrderReplacementRow> links) {
    RowIds ids =
        RowIds.of(links, OrderReplacementRow::replacedOrderId)
            .and(RowIds.of(links, OrderReplacementRow::orderId));
    return queries.find(Table.ORDERS, ids).stream()
        .collect(Collectors.toMap(OrderRow::id, row -> row));
  }
}

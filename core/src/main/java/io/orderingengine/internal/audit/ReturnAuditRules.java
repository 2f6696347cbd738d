package io.orderingengine.internal.audit;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.groupingBy;

import io.orderingengine.balance.BalanceEntryType;
import io.orderingengine.internal.order.OrderBatches;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StockAdjustmentRow;
import io.orderingengine.spi.StoreQueries;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The audit rules for refund and restock values that have no matching total in the order row. */
final class ReturnAuditRules {
  private final StoreQueries queries;
  private final SumComparison alreadyReturned;
  private final SumComparison released;
  private final SumComparison restocked;

  ReturnAuditRules(SumComparisons comparisons, StoreQueries queries) {
    this.queries = queries;
    alreadyReturned = comparisons.of("already returned amount of refund");
    released = comparisons.of("settled amount released by refund");
    restocked = comparisons.of("restocked units in the stock history of order");
  }

  /**
   * Audits a refund. Runs extra queries only in one case: the customer settled a chargeback from
   * the balance, and the refund returns that money.
   */
  void refund(RefundRow row) {
    long providerShare = row.amount() - requireNonNullElse(row.balanceAmount(), 0L);
    long returned = requireNonNullElse(row.returnedAmount(), 0L);
    alreadyReturned.actual(row.id(), returned);
    alreadyReturned.expected(row.id(), Math.max(0, Math.min(returned, providerShare)));
    Long amount = row.releasedAmount();
    OrderRows order = amount == null ? null : queries.order(row.orderId());
    if (amount != null && order != null) {
      released.actual(row.id(), amount);
      released.expected(row.id(), creditedBeyondShare(row, order, amount));
    }
  }

  /**
   * Returns the extra amount that a refund credited to the user's balance. This is the actual
   * credit minus the part of the refund that normally goes to the balance.
   */
  private long creditedBeyondShare(RefundRow row, OrderRows order, long stored) {
    boolean isFromBalance = order.payment().reference() == null;
    long share = isFromBalance ? row.amount() : requireNonNullElse(row.balanceAmount(), 0L);
    Instant time = row.createdAt();
    return queries.balanceHistory(order.order().userId(), row.orderId(), time, time).stream()
        .filter(entry -> entry.createdAt().equals(time))
        .filter(entry -> entry.transactionType() == BalanceEntryType.REFUND)
        .map(entry -> entry.amount() - share)
        .min(Comparator.comparingLong(credited -> Math.abs(credited - stored)))
        .orElse(0L);
  }

  /**
   * Checks that the stock history does not show more restocked units for an order than were
   * returned. It is allowed to show fewer, because returns before schema version 5 have no stock
   * history entries.
   */
  void adjustments(List<StockAdjustmentRow> chunk) {
    Map<Long, List<StockAdjustmentRow>> byOrder =
        chunk.stream()
            .filter(row -> row.orderId() != null)
            .collect(groupingBy(row -> requireNonNullElse(row.orderId(), 0L)));
    Map<Long, Long> givenBack =
        OrderBatches.of(RowIds.of(byOrder.keySet(), id -> id), queries).stream()
            .flatMap(ids -> queries.orders(ids).stream())
            .collect(Collectors.toMap(order -> order.order().id(), ReturnAuditRules::givenBack));
    for (Map.Entry<Long, Long> order : givenBack.entrySet()) {
      long id = order.getKey();
      long units =
          byOrder.getOrDefault(id, List.of()).stream().mapToLong(StockAdjustmentRow::units).sum();
      restocked.actual(id, units);
      restocked.expected(id, Math.max(0, Math.min(units, order.getValue())));
    }
  }

  private static long givenBack(OrderRows order) {
    boolean isCancelled = order.order().status() == OrderStatus.CANCELLED;
    return order.items().stream()
        .mapToLong(item -> item.restocked() + (isCancelled ? item.quantity() - item.refunded() : 0))
        .sum();
  }
}

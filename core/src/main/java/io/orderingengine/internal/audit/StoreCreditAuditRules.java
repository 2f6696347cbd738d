package io.orderingengine.internal.audit;

import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreCreditRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The audit rules that compare each store credit with its two sides. */
final class StoreCreditAuditRules {
  private final StoreQueries queries;
  private final SumComparison inLedger;
  private final SumComparison onBalance;

  StoreCreditAuditRules(SumComparisons comparisons, StoreQueries queries) {
    this.queries = queries;
    inLedger = comparisons.of("store credit in the payment ledger of order");
    onBalance = comparisons.of("store credit on the balance from order");
  }

  void credits(List<StoreCreditRow> chunk) {
    Map<Long, OrderRow> orders = read(Table.ORDERS, chunk, StoreCreditRow::orderId);
    Map<Long, RepaymentRow> refunds = read(Table.REPAYMENTS, chunk, StoreCreditRow::repaymentId);
    Map<Long, BalanceHistoryRow> entries =
        read(Table.BALANCE_HISTORIES, chunk, StoreCreditRow::balanceHistoryId);
    for (StoreCreditRow credit : chunk) {
      inLedger.expected(credit.orderId(), credit.amount());
      onBalance.expected(credit.orderId(), credit.amount());
      RepaymentRow refund = refunds.get(credit.repaymentId());
      if (refund != null && refund.doneAt() != null && refund.failedAt() == null) {
        inLedger.actual(refund.orderId(), refund.amount());
      }
      OrderRow order = orders.get(credit.orderId());
      BalanceHistoryRow entry = entries.get(credit.balanceHistoryId());
      if (order != null && entry != null && entry.balanceId() == order.userId()) {
        onBalance.actual(order.id(), entry.amount());
      }
    }
  }

  private <R extends Row> Map<Long, R> read(
      Table<R> table, List<StoreCreditRow> credits, ToLongFunction<StoreCreditRow> id) {
    return queries.find(table, RowIds.of(credits, id)).stream()
        .collect(Collectors.toMap(Row::id, row -> row));
  }
}

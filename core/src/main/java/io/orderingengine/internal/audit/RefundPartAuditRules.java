package io.orderingengine.internal.audit;

import io.orderingengine.internal.order.mapper.ExchangeEncoding;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.RefundPartEncoding;
import io.orderingengine.internal.order.model.Goods;
import io.orderingengine.internal.order.model.Line;
import io.orderingengine.internal.order.model.RefundPart;
import io.orderingengine.internal.order.model.RefundParts;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.RefundPartRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The audit rules for refunded fees and price reductions. */
final class RefundPartAuditRules {
  private final SumComparison links;
  private final SumComparison amounts;
  private final SumComparison moved;
  private final SumComparison fees;
  private final SumComparison reductions;

  RefundPartAuditRules(SumComparisons comparisons) {
    links = comparisons.of("number of refund parts of order");
    amounts = comparisons.of("parts of refund");
    moved = comparisons.of("reductions added by exchanges of order");
    fees = comparisons.of("refunded fee of order");
    reductions = comparisons.of("undeducted reduction of order item");
  }

  void part(RefundPartRow row) {
    links.actual(row.orderId(), 1);
  }

  void order(LoadedOrder order) {
    if (order.get(Table.REFUND_PARTS).isEmpty()) {
      return;
    }
    try {
      compareLimits(order);
    } catch (ArithmeticException | NoSuchElementException corrupt) {
      return; // the order's rows stay uncounted, which is reported
    }
    moved.actual(order.id(), count(order, null));
    for (RefundRow refund : order.get(Table.REFUNDS)) {
      long sum = count(order, refund.id());
      if (sum != 0 && Objects.equals(refund.units(), 0L)) {
        amounts.actual(refund.id(), sum);
        amounts.expected(refund.id(), refund.amount());
      }
    }
  }

  /**
   * Counts a refund's parts that name the fee or one of the order's items, and returns their sum.
   */
  private long count(LoadedOrder order, @Nullable Long refundId) {
    RowIds items = RowIds.of(order.rows().items(), OrderItemRow::id);
    List<RefundPart> parts = RefundPartEncoding.ofRefund(refundId, order);
    links.expected(
        order.id(),
        parts.stream()
            .filter(
                part ->
                    part.amount() != 0
                        && (part.lineId() == null || items.indexOf(part.lineId()) >= 0))
            .count());
    return RefundPart.sum(parts);
  }

  private void compareLimits(LoadedOrder order) {
    RefundParts parts = RefundPartEncoding.decode(order);
    requireAtMost(fees, order.id(), RefundPart.sum(parts.all(), null), parts.fee());
    Goods goods = ExchangeEncoding.goods(order.rows(), order.exchanges());
    for (Line line : goods.lines()) {
      requireAtMost(
          reductions,
          line.id(),
          RefundPart.sum(parts.all(), line.id()),
          goods.remainingValue(line));
    }
  }

  private static void requireAtMost(SumComparison comparison, long id, long amount, long limit) {
    comparison.actual(id, amount);
    comparison.expected(id, Math.max(0, Math.min(amount, limit)));
  }
}

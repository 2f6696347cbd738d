package io.orderingengine.internal.audit;

import io.orderingengine.internal.order.mapper.ExchangeEncoding;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.RefundItemEncoding;
import io.orderingengine.internal.order.mapper.RefundPartEncoding;
import io.orderingengine.internal.order.model.RefundPart;
import io.orderingengine.internal.order.model.ReturnedLine;
import io.orderingengine.internal.order.model.ValueSplit;
import io.orderingengine.order.Exchange;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RefundItemRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** The audit rules that compare the lines of refunds with the refunds and the order's items. */
final class RefundItemAuditRules {

  private final SumComparison links;
  private final SumComparison units;
  private final SumComparison amounts;
  private final Map<SumComparison, ToLongFunction<ReturnedLine>> parts;

  RefundItemAuditRules(SumComparisons comparisons) {
    links = comparisons.of("number of refund lines of order");
    units = comparisons.of("units in the lines of refund");
    amounts = comparisons.of("amount of refund");
    parts =
        Map.of(
            comparisons.of("price in the refund lines of order"), ReturnedLine::price,
            comparisons.of("discount in the refund lines of order"), ReturnedLine::discountShare,
            comparisons.of("charges in the refund lines of order"), ReturnedLine::charge);
  }

  void line(RefundItemRow row) {
    links.actual(row.orderId(), 1);
  }

  static OrderParts parts(OrderRows rows) {
    boolean hasReturns = rows.items().stream().anyMatch(item -> item.refunded() > 0);
    return hasReturns || rows.order().otherRefunds() != null || rows.order().editCount() != null
        ? OrderParts.CREDIT_NOTES
        : OrderParts.NONE;
  }

  void order(LoadedOrder order) {
    List<RefundItemRow> all = order.get(Table.REFUND_ITEMS);
    if (all.isEmpty()) {
      return;
    }
    OrderRows rows = order.rows();
    List<RefundRow> refunds = order.get(Table.REFUNDS);
    RowIds items =
        RowIds.of(
            rows.items().stream().filter(item -> item.refunded() > 0).toList(), OrderItemRow::id);
    Map<Long, List<ReturnedLine>> byRefund =
        all.stream()
            .filter(row -> items.indexOf(row.orderItemId()) >= 0)
            .collect(
                Collectors.groupingBy(
                    RefundItemRow::refundId,
                    Collectors.mapping(RefundItemEncoding::line, Collectors.toList())));
    boolean areAllItemized =
        refunds.stream()
            .allMatch(
                row ->
                    byRefund.containsKey(row.id())
                        || !RefundPartEncoding.ofRefund(row.id(), order).isEmpty());
    refunds.forEach(
        row ->
            refund(
                row,
                byRefund.getOrDefault(row.id(), List.of()),
                RefundPart.sum(RefundPartEncoding.ofRefund(row.id(), order)),
                areAllItemized));
    if (refunds.stream()
        .allMatch(row -> byRefund.containsKey(row.id()) || Objects.equals(row.units(), 0L))) {
      compareParts(rows, order.exchanges(), all.stream().map(RefundItemEncoding::line).toList());
    }
  }

  /** After a refund of a plain amount, the lines can be worth more than was left to refund. */
  private void refund(RefundRow row, List<ReturnedLine> lines, long ofParts, boolean isExact) {
    if (!lines.isEmpty()) {
      links.expected(row.orderId(), lines.size());
      units.actual(row.id(), sum(lines, ReturnedLine::units));
      units.expected(row.id(), Objects.requireNonNullElse(row.units(), 0L));
      long value = sum(lines, ReturnedLine::amount) + ofParts;
      amounts.actual(row.id(), row.amount());
      amounts.expected(row.id(), isExact ? value : Math.min(value, row.amount()));
    }
  }

  private void compareParts(OrderRows rows, List<Exchange> exchanges, List<ReturnedLine> lines) {
    List<ReturnedLine> expected = expectedLines(rows, exchanges);
    parts.forEach(
        (comparison, part) -> {
          comparison.actual(rows.order().id(), sum(lines, part));
          comparison.expected(rows.order().id(), sum(expected, part));
        });
  }

  /** Returns no lines if the items are so corrupt that they have no value. */
  private static List<ReturnedLine> expectedLines(OrderRows rows, List<Exchange> exchanges) {
    try {
      return ValueSplit.refunded(ExchangeEncoding.goods(rows, exchanges));
    } catch (ArithmeticException | NoSuchElementException corrupt) {
      return List.of();
    }
  }

  private static long sum(List<ReturnedLine> lines, ToLongFunction<ReturnedLine> part) {
    return lines.stream().mapToLong(part).sum();
  }
}

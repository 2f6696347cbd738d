package io.orderingengine.internal.order.mapper;

import io.orderingengine.internal.order.model.ReturnedLine;
import io.orderingengine.spi.RefundItemRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.Table;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Stores the lines of a refund as {@code refund_item} rows. A cancellation has no rows, because the
 * order's items tell which units were left.
 */
public final class RefundItemEncoding {
  private RefundItemEncoding() {}

  static RefundItemRow row(long id, RefundRow refund, ReturnedLine line) {
    return new RefundItemRow(
        id,
        refund.orderId(),
        refund.id(),
        line.lineId(),
        line.units(),
        line.price(),
        line.discountShare(),
        line.charge(),
        line.withheld(),
        refund.createdAt());
  }

  public static ReturnedLine line(RefundItemRow row) {
    return new ReturnedLine(
        row.orderItemId(),
        row.quantity(),
        row.price(),
        row.discountShare(),
        row.charge(),
        row.withheld());
  }

  static boolean arePossible(LoadedOrder order) {
    return order.get(Table.REFUNDS).stream()
        .anyMatch(row -> row.units() != null && row.units() > 0);
  }

  /** Returns the lines of an order's refunds by refund id. */
  public static Map<Long, List<ReturnedLine>> lines(LoadedOrder order) {
    return order.get(Table.REFUND_ITEMS).stream()
        .sorted(Comparator.comparingLong(RefundItemRow::id))
        .collect(
            Collectors.groupingBy(
                RefundItemRow::refundId,
                Collectors.mapping(RefundItemEncoding::line, Collectors.toList())));
  }
}

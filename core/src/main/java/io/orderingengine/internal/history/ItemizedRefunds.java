package io.orderingengine.internal.history;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.order.mapper.RefundItemEncoding;
import io.orderingengine.internal.order.model.OrderFacts;
import io.orderingengine.internal.order.model.ReturnedLine;
import io.orderingengine.internal.order.model.ValueSplit;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.RefundLine;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Lists one order's refunds with their lines. */
public final class ItemizedRefunds {
  private final OrderFacts order;
  private final Map<Long, OrderItemRow> items;

  private ItemizedRefunds(HistoryRows rows) {
    order = rows.prefetched().stored().facts();
    items = rows.rows().items().stream().collect(Collectors.toMap(OrderItemRow::id, item -> item));
  }

  /** Returns the refunds, oldest first, and then the cancellation if the order was paid. */
  public static List<ItemizedRefund> of(OrderRows order, StoreQueries queries) {
    HistoryRows rows = HistoryRows.read(order, queries);
    Map<Long, List<ReturnedLine>> lines = RefundItemEncoding.read(rows.refunds(), queries);
    var refunds = new ItemizedRefunds(rows);
    List<ItemizedRefund> all = new ArrayList<>();
    rows.refunds().stream()
        .sorted(Comparator.comparing(RefundRow::createdAt).thenComparingLong(RefundRow::id))
        .forEach(row -> all.add(refunds.refund(row, lines.getOrDefault(row.id(), List.of()))));
    long fee = Objects.requireNonNullElse(order.order().feeAmount(), 0L);
    for (OrderHistoryEntry entry : HistoryReplay.of(rows).history()) {
      if (entry.type() == OrderHistoryType.CANCELLED && order.payment().paidAt() != null) {
        all.add(refunds.cancellation(entry.time(), Money.of(fee)));
      }
    }
    return List.copyOf(all);
  }

  private ItemizedRefund refund(RefundRow row, List<ReturnedLine> returned) {
    Money amount = Money.of(row.amount());
    Money deducted = Money.of(Objects.requireNonNullElse(row.deductedAmount(), 0L));
    return new ItemizedRefund(
        row.id(),
        order.id(),
        /* cancellation= */ false,
        row.createdAt(),
        amount,
        deducted,
        lines(returned),
        /* fee= */ Money.ZERO,
        amount.minus(sum(returned)));
  }

  private ItemizedRefund cancellation(Instant time, Money fee) {
    List<ReturnedLine> left = ValueSplit.remaining(order.goods());
    Money amount = Money.of(order.pricing().price() - order.money().refunded());
    return new ItemizedRefund(
        order.id().value(),
        order.id(),
        /* cancellation= */ true,
        time,
        amount,
        /* deducted= */ Money.ZERO,
        lines(left),
        fee,
        amount.minus(sum(left)).minus(fee));
  }

  private static Money sum(List<ReturnedLine> lines) {
    return Money.of(lines.stream().mapToLong(ReturnedLine::amount).sum());
  }

  private List<RefundLine> lines(List<ReturnedLine> returned) {
    return returned.stream().map(this::line).toList();
  }

  private RefundLine line(ReturnedLine line) {
    OrderItemRow item = Objects.requireNonNull(items.get(line.lineId()));
    return new RefundLine(
        item.id(),
        ProductOptionId.of(item.productDetailId()),
        item.name(),
        line.units(),
        Money.of(line.price()),
        Money.of(line.discountShare()),
        Money.of(line.charge()),
        Money.of(line.withheld()));
  }
}

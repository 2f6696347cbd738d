package io.orderingengine.internal.history;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.order.mapper.RefundSequence;
import io.orderingengine.internal.order.model.CreditNote;
import io.orderingengine.internal.order.model.ReturnedLine;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderId;
import io.orderingengine.order.RefundLine;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Lists one order's refunds with their lines. */
public final class ItemizedRefunds {
  private final OrderId orderId;
  private final Map<Long, OrderItemRow> items;

  private ItemizedRefunds(HistoryRows rows) {
    orderId = OrderId.of(rows.rows().order().id());
    items = rows.rows().items().stream().collect(Collectors.toMap(OrderItemRow::id, item -> item));
  }

  /** Returns the refunds, oldest first, and then the cancellation if the order was paid. */
  public static List<ItemizedRefund> of(OrderRows order, StoreQueries queries) {
    HistoryRows rows = HistoryRows.read(order, queries);
    CreditNotes notes = CreditNotes.read(rows.refunds(), queries);
    var refunds = new ItemizedRefunds(rows);
    List<ItemizedRefund> all = new ArrayList<>();
    rows.refunds().stream()
        .sorted(RefundSequence.OLDEST_FIRST)
        .forEach(
            row ->
                all.add(refunds.view(notes.of(row), row.createdAt(), /* isCancellation= */ false)));
    for (OrderHistoryEntry entry : HistoryReplay.of(rows).history()) {
      if (entry.type() == OrderHistoryType.CANCELLED && order.payment().paidAt() != null) {
        CreditNote note = CreditNotes.ofCancellation(rows.prefetched().stored());
        all.add(refunds.view(note, entry.time(), /* isCancellation= */ true));
      }
    }
    return List.copyOf(all);
  }

  private ItemizedRefund view(CreditNote note, Instant time, boolean isCancellation) {
    return new ItemizedRefund(
        note.id(),
        orderId,
        isCancellation,
        time,
        Money.of(note.amount()),
        Money.of(note.deducted()),
        note.lines().stream().map(this::line).toList(),
        Money.of(note.fee()),
        Money.of(note.amount() - note.itemized()));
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

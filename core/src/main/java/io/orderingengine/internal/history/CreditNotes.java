package io.orderingengine.internal.history;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.RefundItemEncoding;
import io.orderingengine.internal.order.mapper.RefundSequence;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.internal.order.mapper.TaxRows;
import io.orderingengine.internal.order.model.NoteAmounts;
import io.orderingengine.internal.order.model.ReturnedLine;
import io.orderingengine.order.ItemizedRefund;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.OrderTax;
import io.orderingengine.order.RefundLine;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Derives one order's credit notes and their tax from its rows. Immutable. */
public final class CreditNotes {
  /** The rows for {@link #tax}. */
  public static final OrderSelection FOR_TAX =
      StoredOrder.SELECTION
          .and(OrderParts.CREDIT_NOTES.and(OrderParts.TAX))
          .expecting(OrderParts.CREDIT_NOTES.and(OrderParts.TAX));

  /** The rows for {@link #itemized}. Only the history has the time of a cancellation. */
  public static final OrderSelection FOR_ITEMIZED =
      OrderSelection.of(
              OrderParts.CREDIT_NOTES,
              rows ->
                  (hasCancellation(rows) ? OrderHistories.WHOLE : StoredOrder.SELECTION)
                      .parts()
                      .apply(rows))
          .and(OrderParts.CREDIT_NOTES);

  private final LoadedOrder loaded;
  private final StoredOrder order;
  private final List<RefundRow> refunds;
  private final Map<Long, List<ReturnedLine>> lines;

  public CreditNotes(LoadedOrder loaded) {
    this.loaded = loaded;
    order = StoredOrder.of(loaded);
    refunds = loaded.get(Table.REFUNDS).stream().sorted(RefundSequence.OLDEST_FIRST).toList();
    lines = RefundItemEncoding.lines(loaded);
  }

  private static boolean hasCancellation(OrderRows rows) {
    return rows.order().status() == OrderStatus.CANCELLED && rows.payment().paidAt() != null;
  }

  StoredOrder order() {
    return order;
  }

  NoteAmounts of(RefundRow row) {
    return new NoteAmounts(
        row.id(),
        row.amount(),
        Objects.requireNonNullElse(row.deductedAmount(), 0L),
        lines.getOrDefault(row.id(), List.of()),
        /* fee= */ 0);
  }

  NoteAmounts ofCancellation() {
    return NoteAmounts.ofCancellation(
        order.facts(), Objects.requireNonNullElse(loaded.row().feeAmount(), 0L));
  }

  /** Returns the refunds, oldest first, and then the cancellation if the order was paid. */
  List<NoteAmounts> all() {
    List<NoteAmounts> notes = new ArrayList<>(refunds.stream().map(this::of).toList());
    if (hasCancellation(loaded.rows())) {
      notes.add(ofCancellation());
    }
    return notes;
  }

  /** Returns the tax of the order and of its notes, or null if it has no rates. */
  public @Nullable OrderTax tax() {
    TaxRows rows = TaxRows.of(loaded);
    return rows == null ? null : rows.decode(loaded.row(), order.facts().goods(), all());
  }

  /** Returns the public form of the notes. */
  public List<ItemizedRefund> itemized() {
    List<ItemizedRefund> all = new ArrayList<>();
    refunds.forEach(row -> all.add(view(of(row), row.createdAt(), /* isCancellation= */ false)));
    if (hasCancellation(loaded.rows())) {
      OrderHistories.of(loaded).stream()
          .filter(entry -> entry.type() == OrderHistoryType.CANCELLED)
          .forEach(
              entry -> all.add(view(ofCancellation(), entry.time(), /* isCancellation= */ true)));
    }
    return List.copyOf(all);
  }

  private ItemizedRefund view(NoteAmounts note, Instant time, boolean isCancellation) {
    return new ItemizedRefund(
        note.id(),
        order.facts().id(),
        isCancellation,
        time,
        Money.of(note.amount()),
        Money.of(note.deducted()),
        note.lines().stream().map(this::line).toList(),
        Money.of(note.fee()),
        Money.of(note.amount() - note.itemized()));
  }

  private RefundLine line(ReturnedLine line) {
    OrderItemRow item =
        loaded.rows().items().stream()
            .filter(row -> row.id() == line.lineId())
            .findAny()
            .orElseThrow();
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

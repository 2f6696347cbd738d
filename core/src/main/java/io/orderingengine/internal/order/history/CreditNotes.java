package io.orderingengine.internal.order.history;

import io.orderingengine.internal.order.mapper.LoadedOrder;
import io.orderingengine.internal.order.mapper.OrderParts;
import io.orderingengine.internal.order.mapper.OrderSelection;
import io.orderingengine.internal.order.mapper.RefundItemEncoding;
import io.orderingengine.internal.order.mapper.RefundPartEncoding;
import io.orderingengine.internal.order.mapper.RefundSequence;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.internal.order.mapper.TaxRows;
import io.orderingengine.internal.order.model.NoteAmounts;
import io.orderingengine.internal.order.model.OrderTax;
import io.orderingengine.internal.order.model.RefundPlan;
import io.orderingengine.internal.order.model.ReturnedLine;
import io.orderingengine.order.CreditNote;
import io.orderingengine.order.CreditNoteLine;
import io.orderingengine.order.NewRefund;
import io.orderingengine.order.OrderHistoryType;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.TaxBreakdown;
import io.orderingengine.order.TaxedAmount;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Money;
import io.orderingengine.value.Outcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives one order's credit notes and their tax from its rows. Immutable. */
public final class CreditNotes {
  /** The rows for {@link #tax}. */
  public static final OrderSelection FOR_TAX =
      StoredOrder.SELECTION
          .and(OrderParts.CREDIT_NOTES.and(OrderParts.TAX))
          .expecting(OrderParts.CREDIT_NOTES.and(OrderParts.TAX));

  /** The rows for {@link #list}. Only the history has the time of a cancellation. */
  public static final OrderSelection FOR_LIST =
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
  private final Map<Long, OrderItemRow> items;

  public CreditNotes(LoadedOrder loaded) {
    this.loaded = loaded;
    order = StoredOrder.of(loaded);
    refunds = loaded.get(Table.REFUNDS).stream().sorted(RefundSequence.OLDEST_FIRST).toList();
    lines = RefundItemEncoding.lines(loaded);
    items = loaded.rows().items().stream().collect(Collectors.toMap(OrderItemRow::id, row -> row));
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
        RefundPartEncoding.ofRefund(row.id(), loaded));
  }

  NoteAmounts ofCancellation() {
    return NoteAmounts.ofCancellation(order.facts(), RefundPartEncoding.decode(loaded));
  }

  /** Returns the refunds, oldest first, and then the cancellation if the order was paid. */
  private List<NoteAmounts> all() {
    List<NoteAmounts> notes = new ArrayList<>(refunds.stream().map(this::of).toList());
    if (hasCancellation(loaded.rows())) {
      notes.add(ofCancellation());
    }
    return notes;
  }

  /** Returns a breakdown with only the lines of a note's returned units. */
  private static TaxBreakdown ofReturns(TaxBreakdown tax, NoteAmounts note) {
    return new TaxBreakdown(
        tax.pricesIncludeTax(),
        tax.lines().subList(0, note.lines().size()),
        tax.fee(),
        tax.rates(),
        tax.net(),
        tax.tax(),
        tax.gross());
  }

  /** Returns the tax of the order and of its notes, or null if it has no rates. */
  public @Nullable OrderTax tax() {
    return taxOf(all());
  }

  private @Nullable OrderTax taxOf(List<NoteAmounts> notes) {
    TaxRows rows = TaxRows.of(loaded);
    return rows == null ? null : rows.decode(loaded.row(), order.facts().goods(), notes);
  }

  private OrderItemRow item(long id) {
    return Optional.ofNullable(items.get(id)).orElseThrow();
  }

  /** Returns the notes with their parts, given the result of {@link #tax}. */
  List<CreditNote> list(@Nullable OrderTax tax) {
    List<CreditNote> notes = new ArrayList<>();
    refunds.forEach(
        row -> notes.add(note(of(row), row.createdAt(), /* isCancellation= */ false, tax)));
    if (hasCancellation(loaded.rows())) {
      OrderHistories.of(loaded).stream()
          .filter(entry -> entry.type() == OrderHistoryType.CANCELLED)
          .forEach(
              entry ->
                  notes.add(note(ofCancellation(), entry.time(), /* isCancellation= */ true, tax)));
    }
    return notes;
  }

  /** Returns the note that a further refund would get. */
  public Outcome<CreditNote> quote(NewRefund refund, Instant now) {
    return RefundPlan.quote(order.facts(), RefundPartEncoding.decode(loaded), refund, now)
        .map(
            next ->
                note(
                    next,
                    now,
                    /* isCancellation= */ false,
                    taxOf(Stream.concat(all().stream(), Stream.of(next)).toList())));
  }

  private CreditNote note(
      NoteAmounts note, Instant time, boolean isCancellation, @Nullable OrderTax tax) {
    TaxBreakdown own = tax == null ? null : tax.refunds().get(note.id());
    return new CreditNote(
        note.id(),
        isCancellation,
        time,
        Money.of(note.amount()),
        Money.of(note.deducted()),
        noteLines(note, own),
        own == null ? null : ofReturns(own, note));
  }

  private List<CreditNoteLine> noteLines(NoteAmounts note, @Nullable TaxBreakdown tax) {
    List<CreditNoteLine> lines = new ArrayList<>();
    Map<Long, Long> earlier = note.earlierReductions();
    for (ReturnedLine line : note.lines()) {
      long reduction = earlier.getOrDefault(line.lineId(), 0L);
      lines.add(
          new CreditNoteLine(
              CreditNoteLine.Type.RETURN,
              line.lineId(),
              item(line.lineId()).name(),
              line.units(),
              Money.of(line.amount() - reduction),
              Money.of(line.charge()),
              Money.of(reduction),
              Money.of(line.withheld()),
              tax == null ? null : tax.lines().get(lines.size())));
    }
    note.reductions()
        .forEach(
            (id, amount) ->
                lines.add(
                    withoutUnits(
                        CreditNoteLine.Type.REDUCTION,
                        item(id),
                        amount,
                        tax == null ? null : tax.lines().get(lines.size()))));
    if (note.fee() > 0) {
      lines.add(
          withoutUnits(CreditNoteLine.Type.FEE, null, note.fee(), tax == null ? null : tax.fee()));
    }
    long rest = note.amount() - lines.stream().mapToLong(line -> line.amount().amount()).sum();
    if (rest != 0) {
      lines.add(withoutUnits(CreditNoteLine.Type.ADJUSTMENT, null, rest, null));
    }
    return lines;
  }

  private static CreditNoteLine withoutUnits(
      CreditNoteLine.Type type,
      @Nullable OrderItemRow item,
      long amount,
      @Nullable TaxedAmount tax) {
    return new CreditNoteLine(
        type,
        item == null ? null : (Long) item.id(),
        item == null ? null : item.name(),
        0,
        Money.of(amount),
        Money.ZERO,
        Money.ZERO,
        Money.ZERO,
        tax);
  }
}

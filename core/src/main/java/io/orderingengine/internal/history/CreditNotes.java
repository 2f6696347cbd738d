package io.orderingengine.internal.history;

import io.orderingengine.internal.order.mapper.RefundItemEncoding;
import io.orderingengine.internal.order.mapper.RefundSequence;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.internal.order.mapper.TaxRows;
import io.orderingengine.internal.order.model.CreditNote;
import io.orderingengine.internal.order.model.ReturnedLine;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.OrderTax;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.StoreQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Builds the credit notes of orders.
 *
 * @param lines the lines of the orders' refunds, by refund id
 */
record CreditNotes(Map<Long, List<ReturnedLine>> lines) {

  static CreditNotes read(List<RefundRow> refunds, StoreQueries queries) {
    return new CreditNotes(RefundItemEncoding.read(refunds, queries));
  }

  CreditNote of(RefundRow row) {
    return new CreditNote(
        row.id(),
        row.amount(),
        Objects.requireNonNullElse(row.deductedAmount(), 0L),
        lines.getOrDefault(row.id(), List.of()),
        /* fee= */ 0);
  }

  static CreditNote ofCancellation(StoredOrder order) {
    return CreditNote.ofCancellation(
        order.facts(), Objects.requireNonNullElse(order.rows().order().feeAmount(), 0L));
  }

  /** Returns the tax of an order, of its refunds, and of its cancellation if it was paid. */
  OrderTax tax(StoredOrder order, List<RefundRow> refunds, TaxRows rows) {
    List<CreditNote> notes =
        new ArrayList<>(
            refunds.stream().sorted(RefundSequence.OLDEST_FIRST).map(this::of).toList());
    if (order.facts().status() == OrderStatus.CANCELLED
        && order.rows().payment().paidAt() != null) {
      notes.add(ofCancellation(order));
    }
    return rows.decode(order.rows().order(), order.facts().goods(), notes);
  }
}

package io.orderingengine.internal.audit;

import static java.util.stream.Collectors.groupingBy;

import io.orderingengine.internal.order.ledger.PaymentLedger;
import io.orderingengine.internal.order.ledger.ProviderPayment;
import io.orderingengine.internal.order.ledger.ProviderRefund;
import io.orderingengine.internal.order.mapper.ClosedMarkEncoding;
import io.orderingengine.internal.order.mapper.LedgerEntryEncoding;
import io.orderingengine.internal.order.mapper.LedgerPersistence;
import io.orderingengine.internal.order.mapper.OrderOutline;
import io.orderingengine.internal.order.mapper.StoredLedger;
import io.orderingengine.internal.order.mapper.StoredOrder;
import io.orderingengine.internal.order.mapper.WriteOffRows;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The audit rules for payment ledgers. Recomputes every order's ledger, with two queries per chunk
 * of orders.
 */
final class LedgerAuditRules {
  private final StoreQueries queries;
  private final SumComparison outside;
  private final SumComparison owed;
  private final SumComparison uncovered;
  private final SumComparison reversals;
  private final SumComparison invalid;
  private final SumComparison hidden;

  LedgerAuditRules(SumComparisons comparisons, StoreQueries queries) {
    this.queries = queries;
    outside = comparisons.of("money from outside of order");
    owed = comparisons.of("pending refunds of order");
    uncovered = comparisons.of("pending refunds beyond their payment of order");
    reversals = comparisons.of("reversed money of order");
    invalid = comparisons.of("number of invalid ledger entries of order");
    hidden = comparisons.of("open work hidden by open_payments = 0 of order");
  }

  void payment(OutsidePaymentRow row) {
    outside.actual(row.orderId(), row.received());
  }

  void entry(RepaymentRow row) {
    outside.actual(row.orderId(), -counted(row));
    invalid.actual(
        row.orderId(), LedgerEntryEncoding.isValid(row) && !wasClosedOutside(row) ? 0 : 1);
  }

  /**
   * Returns whether a refund row's completion time is later than its modification time, which
   * indicates an edit outside the engine. Lump-sum refunds (rows without an idempotency key) are
   * exempt, because their completion time is copied from another row.
   */
  private static boolean wasClosedOutside(RepaymentRow row) {
    Instant doneAt = row.doneAt();
    return row.idempotencyKey() != null && doneAt != null && doneAt.isAfter(row.modifiedAt());
  }

  private static long counted(RepaymentRow row) {
    return row.failedAt() == null ? row.amount() : 0;
  }

  /**
   * Audits the ledgers of a chunk of orders. The ledger of an order without provider payments is
   * not recomputed, because comparing the sums of its rows is sufficient.
   */
  void orders(List<OrderRows> chunk) {
    Map<Long, List<OutsidePaymentRow>> payments =
        queries.outsidePayments(RowIds.of(chunk, rows -> rows.order().id())).stream()
            .collect(groupingBy(OutsidePaymentRow::orderId));
    Map<Long, List<RepaymentRow>> entries =
        queries.repayments(RowIds.of(payments.keySet(), id -> id)).stream()
            .collect(groupingBy(RepaymentRow::orderId));
    List<OrderRows> marked = new ArrayList<>();
    for (OrderRows order : chunk) {
      long id = order.order().id();
      outside.expected(id, new OrderOutline(order).held());
      List<RepaymentRow> own = entries.getOrDefault(id, List.of());
      boolean isValid = own.stream().allMatch(LedgerEntryEncoding::isValid);
      if (payments.containsKey(id) && isValid) {
        recompute(order, StoredLedger.of(order, payments.get(id), own, queries));
      }
      if (ClosedMarkEncoding.isMarked(order.order()) && isValid) {
        marked.add(order);
      }
    }
    checkMarks(StoredOrder.read(marked, queries));
  }

  private void checkMarks(List<StoredOrder> marked) {
    List<StoredOrder> due = marked.stream().filter(order -> order.facts().amountDue() > 0).toList();
    WriteOffRows writeOffs = WriteOffRows.read(RowIds.of(due, StoredOrder::id), queries);
    marked.forEach(
        order ->
            hidden.actual(
                order.id(),
                ClosedMarkEncoding.mayBeMarked(order.facts(), writeOffs.cover(order.facts()))
                    ? 0
                    : 1));
  }

  private void recompute(OrderRows order, StoredLedger source) {
    try {
      compare(order, source);
    } catch (ArithmeticException overflow) {
      invalid.actual(order.order().id(), 1);
    }
  }

  private void compare(OrderRows order, StoredLedger source) {
    long id = order.order().id();
    var outline = new OrderOutline(order);
    var rows = new LedgerPersistence(order, source, null);
    PaymentLedger ledger = rows.ledger();
    long refused = 0;
    for (ProviderPayment each : ledger.payments()) {
      long held = Math.max(0, each.held());
      refused += each.isRefused() ? held : 0;
      owed.actual(id, each.pending());
      uncovered.actual(id, Math.max(0, each.pending() - held));
      reversals.actual(id, rows.storedNetReversal(each));
      reversals.expected(id, each.netReversal());
    }
    invalid.actual(id, ledger.refunds().filter(row -> !ledger.hasPayment(row.paymentId())).count());

    // Engines on schema version 6 subtracted a payment's refunds and reversals even before the
    // payment was received. The audit therefore also accepts totals that were computed that way.
    long early = beforeReceipt(ledger);
    boolean countsEarly = outline.held() == sumOfRows(source);
    outside.actual(id, countsEarly ? 0 : early);
    long held = ledger.held() - (countsEarly ? early : 0);
    owed.expected(id, refused + Math.max(0, held - outline.entitled()));
  }

  /**
   * Returns the total that was refunded or reversed on payments that the shop has not received yet.
   */
  private static long beforeReceipt(PaymentLedger ledger) {
    return ledger.payments().stream()
        .filter(payment -> payment.received() == 0)
        .mapToLong(payment -> sent(payment) + payment.netReversal())
        .sum();
  }

  private static long sent(ProviderPayment payment) {
    return payment
        .refunds()
        .filter(refund -> refund.is(ProviderRefund.State.SENT))
        .mapToLong(ProviderRefund::amount)
        .sum();
  }

  private static long sumOfRows(StoredLedger source) {
    return source.payments().stream().mapToLong(OutsidePaymentRow::received).sum()
        - source.entries().stream().mapToLong(LedgerAuditRules::counted).sum();
  }
}

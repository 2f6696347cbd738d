package io.orderingengine.internal.history;

import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.internal.order.mapper.LedgerEntryEncoding;
import io.orderingengine.internal.order.mapper.OrderVersions;
import io.orderingengine.internal.order.mapper.PrefetchedOrder;
import io.orderingengine.internal.order.mapper.Replacements;
import io.orderingengine.internal.order.mapper.StoredLedger;
import io.orderingengine.internal.order.mapper.WriteOffRows;
import io.orderingengine.order.OrderHistoryEntry;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.order.PaymentStatus;
import io.orderingengine.order.RepaymentReason;
import io.orderingengine.spi.BalanceHistoryRow;
import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.OrderChangeRow;
import io.orderingengine.spi.OrderReasonRow;
import io.orderingengine.spi.OrderReplacementRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RefundRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows from which one order's history is derived.
 *
 * @param balanceEntries the order's balance entries; may be incomplete, because older entries have
 *     no order id
 * @param replacements the links to the order's predecessor and successor, if they were read
 */
record HistoryRows(
    PrefetchedOrder prefetched,
    WriteOffRows writeOffs,
    List<RefundRow> refunds,
    List<OrderChangeRow> changes,
    List<BalanceHistoryRow> balanceEntries,
    List<OrderReasonRow> reasons,
    List<OrderReplacementRow> replacements) {
  /**
   * The margin for clock skew between processes: a balance entry may be dated this much earlier
   * than its order.
   */
  private static final Duration CLOCK_SKEW = Duration.ofDays(1);

  /**
   * Reads all other rows of an order.
   *
   * @throws StoreConflictException if the order changed during the read; the engine then retries
   */
  static HistoryRows read(OrderRows rows, StoreQueries queries) {
    long orderId = rows.order().id();
    RowIds id = RowIds.of(orderId);
    PrefetchedOrder prefetched = PrefetchedOrder.of(rows, true, queries);
    var read =
        new HistoryRows(
            prefetched,
            prefetched.writeOffs(),
            queries.refunds(id),
            changes(id, queries),
            balanceEntries(List.of(rows.order()), queries).getOrDefault(orderId, List.of()),
            queries.orderReasons(orderId),
            replacements(rows.order(), queries));
    OrderVersions.requireUnchanged(List.of(rows), queries);
    return read;
  }

  /**
   * Reads the history rows of several orders. Skips the rows that do not affect the amounts of a
   * paid order. If an order changes during the read, its rows can be inconsistent.
   */
  static List<HistoryRows> readMoney(RowIds ids, StoreQueries queries) {
    List<PrefetchedOrder> orders = PrefetchedOrder.withLedgers(queries.orders(ids), queries);
    Map<Long, List<RefundRow>> refunds =
        queries.refunds(ids).stream().collect(Collectors.groupingBy(RefundRow::orderId));
    Map<Long, List<OrderChangeRow>> changes =
        changes(ids, queries).stream().collect(Collectors.groupingBy(OrderChangeRow::orderId));
    WriteOffRows writeOffs = WriteOffRows.read(ids, queries);
    Map<Long, List<BalanceHistoryRow>> entries =
        balanceEntries(
            orders.stream()
                .filter(
                    known ->
                        mayHaveSettled(known)
                            || known.rows().order().deductedAmount() != null
                            || !writeOffs.of(known.rows().order().id()).rows().isEmpty())
                .map(known -> known.rows().order())
                .toList(),
            queries);
    return orders.stream()
        .map(
            known -> {
              OrderRow order = known.rows().order();
              return new HistoryRows(
                  known,
                  writeOffs.of(order.id()),
                  refunds.getOrDefault(order.id(), List.of()),
                  changes.getOrDefault(order.id(), List.of()),
                  entries.getOrDefault(order.id(), List.of()),
                  List.of(),
                  List.of());
            })
        .toList();
  }

  /**
   * Returns whether the balance might have covered a chargeback, a double refund, or a dashboard
   * refund, which schema version 6 showed as due. If not, the balance changes of a paid order can
   * be derived from its refunds.
   */
  private static boolean mayHaveSettled(PrefetchedOrder known) {
    List<RepaymentRow> entries = known.ledger().entries();
    return known.rows().order().settledAmount() != null
        || entries.stream()
            .anyMatch(
                row ->
                    LedgerEntryEncoding.mayBeReversal(row)
                        || row.reason().equals(RepaymentReason.RETURNED_ELSEWHERE.name())
                        || (entries.size() > 1 && LedgerEntryEncoding.refund(row).isManual()));
  }

  private static Map<Long, List<BalanceHistoryRow>> balanceEntries(
      List<OrderRow> orders, StoreQueries queries) {
    Map<Long, List<BalanceHistoryRow>> entries = new HashMap<>();
    List<BalanceHistoryRow> all = queries.balanceEntriesOf(orders, HistoryRows::earliestEntry);
    orders.forEach(
        order ->
            entries.put(order.id(), all.stream().filter(row -> belongsTo(order, row)).toList()));
    return entries;
  }

  private static Instant earliestEntry(OrderRow order) {
    return Collections.max(List.of(Instant.EPOCH, order.createdAt().minus(CLOCK_SKEW)));
  }

  /** A store may return entries from other times, but all stores must give the same history. */
  private static boolean belongsTo(OrderRow order, BalanceHistoryRow row) {
    return Objects.equals(row.orderId(), order.id())
        && !row.createdAt().isBefore(earliestEntry(order))
        && !row.createdAt().isAfter(order.modifiedAt());
  }

  private static List<OrderReplacementRow> replacements(OrderRow order, StoreQueries queries) {
    RowIds cancelled =
        order.status() == OrderStatus.CANCELLED ? RowIds.of(order.id()) : RowIds.none();
    return Stream.concat(
            Stream.ofNullable(Replacements.madeBy(order.id(), queries)),
            Replacements.of(cancelled, queries).stream())
        .toList();
  }

  private static List<OrderChangeRow> changes(RowIds ids, StoreQueries queries) {
    return OptionalTables.read(Table.ORDER_CHANGES, queries, () -> queries.orderChanges(ids));
  }

  /**
   * Returns the times by which {@link StoreQueries#refundedOrders} or {@link
   * StoreQueries#writtenOffOrders} finds the order.
   */
  NavigableSet<Instant> searchableTimes() {
    List<@Nullable Instant> times = new ArrayList<>();
    PaymentRow payment = rows().payment();
    times.add(payment.paidAt());
    if (payment.status() == PaymentStatus.PARTLY_REFUNDED
        || payment.status() == PaymentStatus.REFUNDED
        || (payment.status() == PaymentStatus.CANCELLED && !writeOffs.rows().isEmpty())) {
      times.add(payment.modifiedAt());
    }
    refunds.forEach(row -> times.add(row.createdAt()));
    StoredLedger ledger = prefetched.ledger();
    for (RepaymentRow row : ledger.entries()) {
      times.add(row.doneAt());
      times.add(row.failedAt());
    }
    writeOffs.rows().forEach(row -> times.add(row.createdAt()));
    if (!ledger.entries().isEmpty() || !writeOffs.rows().isEmpty()) {
      ledger.payments().forEach(row -> times.addAll(List.of(row.createdAt(), row.modifiedAt())));
      changes.forEach(row -> times.add(row.createdAt()));
      balanceEntries.forEach(row -> times.add(row.createdAt()));
    }
    return times.stream().filter(Objects::nonNull).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns whether a {@code STORE_CREDIT} entry gave back a duplicate or late payment. */
  boolean creditsUnusablePayment(OrderHistoryEntry entry) {
    return prefetched.ledger().entries().stream()
        .filter(row -> row.reason().equals(RepaymentReason.UNUSABLE_PAYMENT.name()))
        .flatMap(row -> prefetched.credits().ofLedgerEntry(row.id()).stream())
        .anyMatch(credit -> Long.toString(credit.balanceHistoryId()).equals(entry.reference()));
  }

  OrderRows rows() {
    return prefetched.rows();
  }

  Stream<OrderChangeRow> changes(OrderChangeRow.Kind kind) {
    return changes.stream().filter(change -> change.kind() == kind);
  }
}

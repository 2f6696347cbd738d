package io.orderingengine.internal.order.mapper;

import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreCreditRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongFunction;

/** The refunds of an order that became store credit. Immutable. */
public record StoreCredits(List<StoreCreditRow> rows) {
  /** Returns whether a refund was paid without the provider. */
  static boolean arePossible(LoadedOrder order) {
    return order.get(Table.REPAYMENTS).stream()
        .anyMatch(row -> LedgerEntryEncoding.refund(row).isManual());
  }

  /** Reads the credits of those orders that a provider payment has paid, without their ledgers. */
  static LongFunction<StoreCredits> read(List<OrderRows> orders, StoreQueries queries) {
    List<OrderRows> paid =
        orders.stream().filter(order -> order.payment().reference() != null).toList();
    Map<Long, List<StoreCreditRow>> rows =
        OrderLoader.table(
            Table.STORE_CREDITS, RowIds.of(paid, order -> order.order().id()), queries);
    return id -> new StoreCredits(rows.getOrDefault(id, List.of()));
  }

  public Optional<StoreCreditRow> ofLedgerEntry(long id) {
    return rows.stream().filter(row -> row.repaymentId() == id && row.amount() > 0).findAny();
  }

  /** Returns the row that took a ledger entry's credit back. */
  public Optional<StoreCreditRow> withdrawalOf(long id) {
    return rows.stream().filter(row -> row.repaymentId() == id && row.amount() < 0).findAny();
  }

  long ofRefund(long id) {
    return rows.stream()
        .filter(row -> Objects.equals(row.refundId(), id))
        .mapToLong(StoreCreditRow::amount)
        .sum();
  }

  /** Returns a ledger without the credits, which the provider knows nothing about. */
  public StoredLedger removeFrom(StoredLedger ledger) {
    return new StoredLedger(
        ledger.payments(),
        ledger.entries().stream().filter(row -> ofLedgerEntry(row.id()).isEmpty()).toList(),
        ledger.paymentIds());
  }
}

package io.orderingengine.internal.order.mapper;

import io.orderingengine.spi.OptionalTables;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.StoreCreditRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The refunds of one or more orders that became store credit. Immutable. */
public record StoreCredits(List<StoreCreditRow> rows) {
  private static final StoreCredits NONE = new StoreCredits(List.of());

  /**
   * Reads the credits among these ledger entries. Sends no query unless one was paid without the
   * provider.
   */
  public static StoreCredits among(List<RepaymentRow> entries, StoreQueries queries) {
    if (entries.isEmpty()) {
      return NONE;
    }
    List<RepaymentRow> manual =
        entries.stream().filter(row -> LedgerEntryEncoding.refund(row).isManual()).toList();
    return read(RowIds.of(manual, RepaymentRow::orderId), queries);
  }

  /** Reads the credits of those orders that a provider payment has paid. */
  static StoreCredits read(List<OrderRows> orders, StoreQueries queries) {
    List<OrderRows> paid =
        orders.stream().filter(order -> order.payment().reference() != null).toList();
    return read(RowIds.of(paid, order -> order.order().id()), queries);
  }

  private static StoreCredits read(RowIds orderIds, StoreQueries queries) {
    return new StoreCredits(OptionalTables.ofOrders(Table.STORE_CREDITS, orderIds, queries));
  }

  StoreCredits of(long orderId) {
    return new StoreCredits(rows.stream().filter(row -> row.orderId() == orderId).toList());
  }

  public Optional<StoreCreditRow> ofLedgerEntry(long id) {
    return rows.stream().filter(row -> row.repaymentId() == id).findAny();
  }

  long ofRefund(long id) {
    return rows.stream()
        .filter(row -> Objects.equals(row.refundId(), id))
        .mapToLong(StoreCreditRow::amount)
        .sum();
  }

  public boolean includeCancellation() {
    return rows.stream().anyMatch(row -> row.refundId() == null);
  }

  /** Returns a ledger without the credits, which the provider knows nothing about. */
  public StoredLedger removeFrom(StoredLedger ledger) {
    return new StoredLedger(
        ledger.payments(),
        ledger.entries().stream().filter(row -> ofLedgerEntry(row.id()).isEmpty()).toList(),
        ledger.paymentIds());
  }
}

package io.orderingengine.internal.command.order;

import io.orderingengine.internal.command.DecisionContext;
import io.orderingengine.internal.command.ledger.LedgerRows;
import io.orderingengine.spi.OrderItemRow;
import io.orderingengine.spi.OrderRow;
import io.orderingengine.spi.OrderRows;
import io.orderingengine.spi.OutsidePaymentRow;
import io.orderingengine.spi.PaymentRow;
import io.orderingengine.spi.RepaymentRow;
import io.orderingengine.spi.RowIds;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.SettingRow;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import java.util.List;
import java.util.Objects;

/**
 * An order as it was looked up, so that a command can name its rows.
 *
 * @param hasLedger whether its payments and repayments were read
 */
public record KnownOrder(
    OrderRows rows,
    boolean hasLedger,
    List<OutsidePaymentRow> payments,
    List<RepaymentRow> repayments) {
  /**
   * Reads the ledger of an order that may hold provider money.
   *
   * @param needsLedger whether to read it in any case
   */
  public static KnownOrder of(OrderRows rows, boolean needsLedger, StoreQueries queries) {
    boolean hasLedger = needsLedger || holdsProviderMoney(rows);
    return of(
        rows,
        hasLedger,
        hasLedger ? queries.outsidePayments(rows.order().id()) : List.of(),
        queries);
  }

  /** Completes the ledger of an order whose payments were read after its rows. */
  public static KnownOrder of(
      OrderRows rows, boolean hasLedger, List<OutsidePaymentRow> payments, StoreQueries queries) {
    return new KnownOrder(
        rows,
        hasLedger,
        payments,
        payments.isEmpty() ? List.of() : queries.repayments(rows.order().id()));
  }

  public static boolean holdsProviderMoney(OrderRows rows) {
    return holdsProviderMoney(rows.order(), rows.payment());
  }

  private static boolean holdsProviderMoney(OrderRow order, PaymentRow payment) {
    return order.outsideAmount() != null || payment.reference() != null;
  }

  KnownOrder readAgain(StoreQueries queries) {
    return of(Objects.requireNonNull(queries.order(rows.order().id())), hasLedger, queries);
  }

  /** Names the rows that every change of the order needs. */
  RowKeys.Builder name(RowKeys.Builder keys) {
    keys.row(Table.ORDERS, rows.order().id()).row(Table.PAYMENTS, rows.payment().id());
    keys.rows(Table.ORDER_ITEMS, RowIds.of(rows.items(), OrderItemRow::id));
    if (hasLedger) {
      keys.row(Table.SETTINGS, SettingRow.REFUND_TRACKING);
      keys.rows(Table.OUTSIDE_PAYMENTS, RowIds.of(payments, OutsidePaymentRow::id));
      keys.rows(Table.REPAYMENTS, RowIds.of(repayments, RepaymentRow::id));
    }
    return rows.order().settledAmount() == null
        ? keys
        : keys.row(Table.BALANCES, rows.order().userId());
  }

  /**
   * Returns whether the ledger has no rows but those that were looked up. Each change gives the
   * order a new version, except that a process of version 5 adds a surplus to a payment without
   * one.
   */
  boolean isCurrent(DecisionContext context) {
    OrderRow order = context.get(Table.ORDERS, rows.order().id());
    return hasLedger
        ? order.version() == rows.order().version()
            && payments.stream()
                .allMatch(row -> row.equals(context.find(Table.OUTSIDE_PAYMENTS, row.id())))
        : !holdsProviderMoney(order, context.get(Table.PAYMENTS, rows.payment().id()));
  }

  LedgerRows ledger(OrderRows current, DecisionContext context) {
    List<RepaymentRow> entries =
        repayments.stream().map(row -> context.get(Table.REPAYMENTS, row.id())).toList();
    return new LedgerRows(context, current, payments, entries);
  }

  OrderRows current(DecisionContext context) {
    return new OrderRows(
        context.get(Table.ORDERS, rows.order().id()),
        rows.items().stream().map(item -> context.get(Table.ORDER_ITEMS, item.id())).toList(),
        context.get(Table.PAYMENTS, rows.payment().id()));
  }
}

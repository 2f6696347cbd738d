package io.orderingengine.jdbi.rows;

import io.orderingengine.jdbi.database.SqlSyntax;
import io.orderingengine.spi.Keyset;
import io.orderingengine.spi.PaidSums;
import io.orderingengine.spi.StatementRows;
import io.orderingengine.spi.StoreQueries;
import io.orderingengine.spi.Table;
import io.orderingengine.value.Position;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Builds the SQL for the totals report and the running balance. The totals query scans {@code
 * payment}, because an index on the payment time would slow down every checkout.
 *
 * @param names returns a table's prefixed name
 */
record ReportSql(SqlSyntax syntax, Function<Table<?>, String> names) {
  /** A SELECT statement and its positional arguments. */
  record Query(String sql, List<Object> arguments) {}

  /** Returns the query for the {@link PaidSums} of each interval between consecutive bounds. */
  Query paidSums(List<Instant> bounds) {
    List<Object> arguments = new ArrayList<>();
    String interval = interval(bounds, 0, bounds.size() - 1, arguments);
    arguments.addAll(List.of(bounds.get(0), bounds.get(bounds.size() - 1)));
    String sql =
        """
        SELECT s.n, COUNT(*), SUM(s.paid), SUM(CASE WHEN s.reference IS NULL THEN s.paid ELSE s.chosen END), \
        SUM(s.discount_amount), SUM(s.fee) FROM (\
        SELECT %s AS n, t.payment_amount - COALESCE(t.deducted_amount, 0) AS paid, p.reference, \
        COALESCE(t.chosen_balance_amount, t.balance_amount, 0) AS chosen, t.discount_amount, \
        COALESCE(t.fee_amount, 0) AS fee FROM %s \
        WHERE p.paid_at >= ? AND p.paid_at < ?%s) AS s GROUP BY s.n\
        """
            .formatted(interval, withOrder(Table.PAYMENTS, "p"), syntax.noCacheCondition());
    return new Query(sql, arguments);
  }

  /**
   * Returns a FROM item that joins {@code table} to the orders table (alias {@code t}) on the order
   * id.
   */
  private String withOrder(Table<?> table, String alias) {
    return names.apply(table)
        + " AS "
        + alias
        + syntax.joinClause(names.apply(Table.ORDERS), "t", "id", alias + ".order_id");
  }

  /**
   * Returns a nested CASE expression that finds the index of a payment's interval by binary search.
   * The expression is portable and does not depend on the database's time zone data.
   */
  private static String interval(List<Instant> bounds, int from, int to, List<Object> arguments) {
    if (to - from == 1) {
      return Integer.toString(from);
    }
    int middle = (from + to) / 2;
    arguments.add(bounds.get(middle));
    return "CASE WHEN p.paid_at < ? THEN %s ELSE %s END"
        .formatted(
            interval(bounds, from, middle, arguments), interval(bounds, middle, to, arguments));
  }

  /**
   * Returns the query for {@link StoreQueries#refundedOrders}. The result may contain duplicate
   * ids. The first SELECT finds orders with a refunded payment. It tests the dates of both the
   * order and the payment, because they may differ for imported orders. The second SELECT finds
   * orders with a payment event, such as a chargeback. Nothing else changes an order's amounts.
   */
  Query refundedOrders(Instant from, Instant before) {
    String sql =
        """
        SELECT t.id FROM %s \
        WHERE p.status IN ('PARTLY_REFUNDED', 'REFUNDED') AND p.paid_at < ? \
        AND (p.modified_at >= ? OR p.paid_at >= ? OR t.modified_at >= ?) \
        UNION ALL SELECT t.id FROM %s \
        WHERE (r.movement IS NOT NULL OR r.kind IS NOT NULL) AND t.created_at < ? AND t.modified_at >= ?%s\
        """
            .formatted(
                withOrder(Table.PAYMENTS, "p"),
                withOrder(Table.REPAYMENTS, "r"),
                syntax.noCacheCondition());
    return new Query(sql, List.of(before, from, from, from, before, from));
  }

  /**
   * Returns an expression for the user's balance at the start of a page ({@link
   * StatementRows#start}). The expression subtracts all newer balance history entries from the
   * current balance.
   */
  Query balanceAt(long userId, Keyset keyset) {
    String balance =
        "(SELECT b.balance FROM %s AS b WHERE b.id = ?)".formatted(names.apply(Table.BALANCES));
    Position after = keyset.after();
    if (after == null) {
      return keyset.newestFirst() ? new Query(balance, List.of(userId)) : new Query("0", List.of());
    }
    String newer =
        """
        (SELECT COALESCE(SUM(h.amount), 0) FROM %s AS h \
        WHERE h.balance_id = ? AND h.created_at >= ? AND (h.created_at > ? OR h.id %s ?))\
        """
            .formatted(names.apply(Table.BALANCE_HISTORIES), keyset.newestFirst() ? ">=" : ">");
    return new Query(
        balance + " - " + newer,
        List.of(userId, userId, after.createdAt(), after.createdAt(), after.id()));
  }
}

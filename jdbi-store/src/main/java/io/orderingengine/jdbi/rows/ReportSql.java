package io.orderingengine.jdbi.rows;

import io.orderingengine.jdbi.database.Database;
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
 * The SQL of the totals and of the running balance. The totals scan {@code payment}, because an
 * index on its times would slow down every checkout.
 *
 * @param names returns the name of a table
 */
record ReportSql(Database database, Function<Table<?>, String> names) {
  /** A SELECT, with an argument for each question mark. */
  record Query(String sql, List<Object> arguments) {}

  /** Selects the components of {@link PaidSums}. */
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
            .formatted(interval, withOrder(Table.PAYMENTS, "p"), database.fresh());
    return new Query(sql, arguments);
  }

  /** Returns a table joined to its orders {@code t}, which are found by their ids. */
  private String withOrder(Table<?> table, String alias) {
    return names.apply(table)
        + " AS "
        + alias
        + database.join(names.apply(Table.ORDERS), "t", "id", alias + ".order_id");
  }

  /** Returns a binary search, which needs neither the database's time zones nor a dialect. */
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
   * Selects the ids of {@link StoreQueries#refundedOrders}, some of them twice. An imported order
   * may be dated differently from its payment. Only a provider's event changes the money of an
   * order without refunds.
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
                withOrder(Table.PAYMENTS, "p"), withOrder(Table.REPAYMENTS, "r"), database.fresh());
    return new Query(sql, List.of(before, from, from, from, before, from));
  }

  /**
   * Returns an expression for {@link StatementRows#start}: the balance less the entries that are
   * newer than where the page starts.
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

package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.time.ZoneId;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Queries the tables of an existing shop. The database sorts, and the rows are streamed, each query
 * on a connection of its own.
 */
record OldShop(
    Jdbi jdbi, OldTables tables, ZoneId zone, int decimals, Findings findings, Runnable counter) {
  /** A guest's order has no user, which some shops write as 0. */
  private static final String OWNER = "CASE WHEN %s > 0 THEN %<s ELSE 0 END";

  private static final String USER = OWNER.formatted("t.user_id");

  /**
   * Takes the owner's own row, such as a user's, or returns a placeholder if the shop deleted it.
   */
  OldRow owner(long id, Table<?> table, RowCursor rows) {
    return rows.has(id) ? rows.take() : OldRow.missing(table, findings);
  }

  /** Returns the rows of a table by id. Each row is its own owner. */
  RowCursor byId(Table<?> table) {
    return sorted(table, OWNER.formatted("t.id"), "0", "");
  }

  RowCursor options() {
    return sorted(Table.PRODUCT_OPTIONS, OWNER.formatted("t.product_id"), "0", "");
  }

  /**
   * Returns, for each coupon, a row with the number of users who hold it, then a row for those who
   * hold it a second time, and so on. A row's id is the lowest id of the issued coupons that it
   * counts.
   */
  RowCursor holders() {
    String issued = tables.select(Table.ISSUED_COUPONS);
    return issued == null
        ? none()
        : rows(
            Table.COUPONS,
            """
            SELECT MIN(n.id) AS id, COUNT(*) AS quantity, n.coupon_id AS import_owner, n.turn AS import_parent FROM (
            SELECT d.id, d.coupon_id, ROW_NUMBER() OVER (PARTITION BY d.coupon_id, d.user_id ORDER BY d.id) AS turn FROM (
            SELECT DISTINCT t.id, t.coupon_id, t.user_id FROM (%s) t WHERE t.id > 0 AND t.coupon_id > 0 AND t.user_id > 0) d) n
            GROUP BY n.coupon_id, n.turn ORDER BY n.coupon_id, n.turn"""
                .formatted(issued));
  }

  RowCursor balances() {
    return sorted(Table.BALANCES, USER, "0", "");
  }

  RowCursor balanceEntries() {
    return tables.has(Table.BALANCE_HISTORIES, "user_id")
        ? sorted(Table.BALANCE_HISTORIES, USER, "0", "")
        : sorted(
            Table.BALANCE_HISTORIES,
            OWNER.formatted("b.user_id"),
            "0",
            join(Table.BALANCES, "b", "b.id = t.balance_id"));
  }

  RowCursor issuedCoupons() {
    return sorted(Table.ISSUED_COUPONS, USER, "t.id", "");
  }

  /** The orders that have a coupon. */
  RowCursor ordersWithCoupon() {
    return tables.selects().haveCoupons()
        ? sorted(Table.ORDERS, USER, "t.id", " WHERE t.issued_coupon_id > 0 AND t.user_id > 0")
        : none();
  }

  RowCursor orders() {
    return sorted(Table.ORDERS, USER, "t.id", "");
  }

  /** The items or payments of orders. */
  RowCursor ofOrders(Table<?> table) {
    return sorted(
        table,
        OWNER.formatted("o.user_id"),
        "COALESCE(t.order_id, 0)",
        join(Table.ORDERS, "o", "o.id = t.order_id"));
  }

  private String join(Table<?> table, String alias, String condition) {
    return " LEFT JOIN (" + tables.select(table) + ") " + alias + " ON " + condition;
  }

  private RowCursor sorted(Table<?> table, String owner, String parent, String joinOrWhere) {
    String select = tables.select(table);
    return select == null
        ? none()
        : rows(
            table,
            "SELECT t.*, %s AS import_owner, %s AS import_parent FROM (%s) t%s ORDER BY import_owner, import_parent%s"
                .formatted(
                    owner, parent, select, joinOrWhere, tables.has(table, "id") ? ", t.id" : ""));
  }

  private RowCursor none() {
    return new RowCursor(null, () -> {}, counter);
  }

  private RowCursor rows(Table<?> table, String sql) {
    OldDatabase database = tables.database();
    Handle handle = jdbi.open();
    try {
      String settings = database.prepare(zone, handle);
      Runnable closing =
          () -> {
            try (handle) {
              handle.rollback();
              if (!settings.isEmpty()) {
                handle.execute(settings);
              }
            }
          };
      var mapper = new OldRowMapper(table, database, zone, decimals, findings);
      return new RowCursor(database.read(sql, mapper, handle), closing, counter);
    } catch (RuntimeException e) {
      close(handle, e);
      throw e;
    }
  }

  /** Closes the handle after a failure. This may fail too, if the connection is already lost. */
  private static void close(Handle handle, RuntimeException cause) {
    try (handle) {
      handle.rollback();
    } catch (RuntimeException alsoFailed) {
      cause.addSuppressed(alsoFailed);
    }
  }
}

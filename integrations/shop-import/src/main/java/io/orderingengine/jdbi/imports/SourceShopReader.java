package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.Table;
import java.time.ZoneId;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Opens cursors on the source shop's tables. The database sorts the rows, and each query streams
 * them over its own connection.
 */
record SourceShopReader(
    Jdbi jdbi,
    SourceTables tables,
    ZoneId zone,
    int decimals,
    FindingCollector findings,
    Runnable counter) {
  /**
   * A SQL template that normalizes a missing owner id to 0. Shops store the user id of a guest
   * order as either NULL or 0.
   */
  private static final String OWNER = "CASE WHEN %s > 0 THEN %<s ELSE 0 END";

  private static final String USER = OWNER.formatted("t.user_id");

  /**
   * Takes the row with the given id from the cursor, such as the row of a user. Returns a
   * placeholder if that row was deleted.
   */
  SourceRow owner(long id, Table<?> table, SourceRowCursor rows) {
    return rows.has(id) ? rows.take() : SourceRow.missing(table, findings);
  }

  /**
   * Returns a table's rows sorted by id. The cursor groups rows by owner id, and here each row is
   * its own owner.
   */
  SourceRowCursor byId(Table<?> table) {
    return sorted(table, OWNER.formatted("t.id"), "0", "");
  }

  SourceRowCursor options() {
    return sorted(Table.PRODUCT_OPTIONS, OWNER.formatted("t.product_id"), "0", "");
  }

  /**
   * Returns how many users hold each coupon. A coupon has several rows if some user holds several
   * copies: row n counts the users who hold at least n copies. Each row's id is the lowest id among
   * the issued coupons that the row counts.
   */
  SourceRowCursor holders() {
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

  SourceRowCursor balances() {
    return sorted(Table.BALANCES, USER, "0", "");
  }

  SourceRowCursor balanceEntries() {
    return tables.has(Table.BALANCE_HISTORIES, "user_id")
        ? sorted(Table.BALANCE_HISTORIES, USER, "0", "")
        : sorted(
            Table.BALANCE_HISTORIES,
            OWNER.formatted("b.user_id"),
            "0",
            join(Table.BALANCES, "b", "b.id = t.balance_id"));
  }

  SourceRowCursor issuedCoupons() {
    return sorted(Table.ISSUED_COUPONS, USER, "t.id", "");
  }

  /** Returns the orders that have a coupon. */
  SourceRowCursor ordersWithCoupon() {
    return tables.selects().ordersHaveCoupons()
        ? sorted(Table.ORDERS, USER, "t.id", " WHERE t.issued_coupon_id > 0 AND t.user_id > 0")
        : none();
  }

  SourceRowCursor orders() {
    return sorted(Table.ORDERS, USER, "t.id", "");
  }

  /** Returns the rows of a table of order items or payments, sorted by user id and order id. */
  SourceRowCursor ofOrders(Table<?> table) {
    return sorted(
        table,
        OWNER.formatted("o.user_id"),
        "COALESCE(t.order_id, 0)",
        join(Table.ORDERS, "o", "o.id = t.order_id"));
  }

  private String join(Table<?> table, String alias, String condition) {
    return " LEFT JOIN (" + tables.select(table) + ") " + alias + " ON " + condition;
  }

  private SourceRowCursor sorted(Table<?> table, String owner, String parent, String joinOrWhere) {
    String select = tables.select(table);
    return select == null
        ? none()
        : rows(
            table,
            "SELECT t.*, %s AS import_owner, %s AS import_parent FROM (%s) t%s ORDER BY import_owner, import_parent%s"
                .formatted(
                    owner, parent, select, joinOrWhere, tables.has(table, "id") ? ", t.id" : ""));
  }

  private SourceRowCursor none() {
    return new SourceRowCursor(null, () -> {}, counter);
  }

  private SourceRowCursor rows(Table<?> table, String sql) {
    SourceDialect database = tables.database();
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
      var mapper = new SourceRowMapper(table, database, zone, decimals, findings);
      return new SourceRowCursor(database.read(sql, mapper, handle), closing, counter);
    } catch (RuntimeException e) {
      close(handle, e);
      throw e;
    }
  }

  /** Closes the handle after a failure. Closing may fail too if the connection is already lost. */
  private static void close(Handle handle, RuntimeException cause) {
    try (handle) {
      handle.rollback();
    } catch (RuntimeException alsoFailed) {
      cause.addSuppressed(alsoFailed);
    }
  }
}

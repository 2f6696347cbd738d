package io.orderingengine.upgrade.age;

import io.orderingengine.catalog.ProductOptionId;
import io.orderingengine.jdbi.OlderSchemaFixture;
import io.orderingengine.jdbi.Schema;
import io.orderingengine.jdbi.SqlDump;
import io.orderingengine.jdbi.fixture.DatabaseKind;
import io.orderingengine.jdbi.fixture.TestSql;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jdbi.v3.core.Jdbi;

/**
 * A shop with a steady business that ends at {@link #NOW}. Shops of different ages have the same
 * newest orders and the same open work. The rows are written as schema version 7 writes them.
 *
 * <p>Half of the orders are paid by card. A day later, 4% are partly refunded, 2% cancelled, 2%
 * returned, and 0.5% refunded before shipping. 1% expire, 0.1% are refunded in the provider's
 * dashboard, and 0.3% are charged back, of which two thirds are paid again.
 */
record AgedShop(DatabaseKind kind, int orders, int ordersPerDay) {
  static final Instant NOW = Instant.parse("2026-12-01T00:00:00Z");
  static final ProductOptionId BEST_SELLER = ProductOptionId.of(1);
  static final ProductOptionId SLOW_SELLER = ProductOptionId.of(2);

  private static final String ROWS =
      """
      CREATE TABLE plan AS SELECT $orders - n AS id, n, $placed AS placed, $placed + INTERVAL '1' DAY AS later,
        MOD(n, 2) = 1 AS card, 1 + MOD(n, 997) AS buyer,
        CASE WHEN n < 270 THEN 'UNSHIPPED' WHEN n < $daily THEN 'SHIPPED' WHEN MOD(n, 1000) = 51 THEN 'REVERSED'
          WHEN MOD(n, 500) = 71 THEN 'SETTLED' WHEN MOD(n, 1000) = 81 THEN 'DASHBOARD' WHEN MOD(n, 200) = 20 THEN 'EMPTIED'
          WHEN MOD(n, 100) < 4 THEN 'PARTLY' WHEN MOD(n, 100) < 6 THEN 'CANCELLED' WHEN MOD(n, 100) < 8 THEN 'RETURNED'
          WHEN MOD(n, 100) = 9 THEN 'EXPIRED' ELSE 'SHIPPED' END AS state FROM numbers ORDER BY n DESC;
      INSERT INTO ordering_user (id, name, created_at, modified_at) SELECT buyer, 'Ada', placed, placed FROM plan WHERE n < 997;
      INSERT INTO ordering_balance (id, user_id, balance, created_at, modified_at) SELECT id, id, 0, created_at, created_at FROM ordering_user;
      INSERT INTO ordering_product (id, brand, name, created_at, modified_at) SELECT 1, 'Acme', 'Mug', placed, placed FROM plan WHERE n = 0;
      INSERT INTO ordering_product_details (id, product_id, option_value, price, stock, on_sale, created_at, modified_at)
      SELECT id, 1, 'red', 1000, 10, TRUE, created_at, created_at FROM ordering_user;
      INSERT INTO ordering_order (id, user_id, coupon_id, order_date, status, is_expired, expires_at, shipped_at, total_amount,
        discount_amount, payment_amount, other_refunds, outside_amount, settled_amount, version, created_at, modified_at)
      SELECT $first + id, buyer, 0, placed, CASE WHEN state IN ('CANCELLED', 'EXPIRED') THEN 'CANCELLED' ELSE 'PAID' END, state = 'EXPIRED',
        CASE WHEN card THEN placed END, CASE WHEN state NOT IN ('UNSHIPPED', 'EMPTIED', 'CANCELLED', 'EXPIRED') THEN placed END, 1000, 0, 1000,
        CASE state WHEN 'PARTLY' THEN 300 END, CASE WHEN state IN ('REVERSED', 'SETTLED', 'DASHBOARD') THEN 0 END,
        CASE state WHEN 'SETTLED' THEN 1000 END, 3, placed, CASE WHEN state LIKE '%SHIPPED' THEN placed ELSE later END FROM plan;
      INSERT INTO ordering_order_item (id, order_id, product_detail_id, unit_price, quantity, discount_share, refunded, created_at, modified_at)
      SELECT $first + id, $first + id, CASE WHEN n < 3000 AND MOD(n, 97) = 0 THEN 2 WHEN MOD(n, 3) = 0 THEN 1 ELSE 3 + MOD(n, 199) END, 1000, 1, 0,
        CASE WHEN state IN ('EMPTIED', 'RETURNED') THEN 1 ELSE 0 END, placed, placed FROM plan;
      INSERT INTO ordering_payment (id, order_id, status, amount, paid_at, reference, created_at, modified_at)
      SELECT $first + id, $first + id, CASE WHEN state = 'EXPIRED' THEN 'CANCELLED' WHEN state = 'PARTLY' THEN 'PARTLY_REFUNDED'
          WHEN state IN ('CANCELLED', 'EMPTIED', 'RETURNED') THEN 'REFUNDED' ELSE 'PAID' END, 1000,
        CASE WHEN state <> 'EXPIRED' THEN placed END, CASE WHEN card AND state <> 'EXPIRED' THEN CONCAT('pi_', id) END, placed,
        CASE WHEN state IN ('PARTLY', 'CANCELLED', 'EMPTIED', 'RETURNED') THEN later ELSE placed END FROM plan;
      INSERT INTO ordering_outside_payment (id, order_id, reference, received, is_refused, created_at, modified_at)
      SELECT $first + id, $first + id, CONCAT('pi_', id), 1000, FALSE, placed, placed FROM plan WHERE card AND state <> 'EXPIRED';
      INSERT INTO ordering_refund (id, order_id, amount, created_at)
      SELECT 2 * $first + id, $first + id, CASE state WHEN 'PARTLY' THEN 300 ELSE 1000 END, later FROM plan WHERE state IN ('PARTLY', 'EMPTIED', 'RETURNED');
      INSERT INTO ordering_repayment (id, order_id, reason, cause, reference, amount, kind, movement, done_at, created_at, modified_at)
      SELECT 3 * $first + id, $first + id, CASE WHEN state IN ('PARTLY', 'RETURNED') THEN 'REFUND' WHEN state = 'CANCELLED' THEN 'CANCELLATION' ELSE 'RETURNED_ELSEWHERE' END,
        CONCAT('', id), CONCAT('pi_', id), CASE state WHEN 'PARTLY' THEN 300 ELSE 1000 END,
        CASE WHEN state IN ('REVERSED', 'SETTLED') THEN 'REVERSAL' ELSE 'REFUND' END, CONCAT('re_', id), later, later, later
      FROM plan WHERE card AND state NOT IN ('UNSHIPPED', 'SHIPPED', 'EXPIRED');
      INSERT INTO ordering_balance_history (id, balance_id, order_id, amount, transaction_type, created_at)
      SELECT 4 * $first + id, buyer, $first + id, -1000, 'USE', CASE WHEN card THEN later ELSE placed END FROM plan WHERE NOT card OR state = 'SETTLED';
      """;

  /** Returns a new database with the shop's rows in the tables of schema version 7. */
  DataSource create() {
    DataSource database = kind.newDatabase();
    OlderSchemaFixture.create(Schema.in(database), 7);
    OlderSchemaFixture.createNumbers(database, orders);
    stopAutovacuum(database);
    String placed =
        kind == DatabaseKind.POSTGRESQL
            ? "TIMESTAMPTZ '2026-12-01 00:00:00+00' - %s * n * INTERVAL '1 second'"
            : "TIMESTAMP '2026-12-01 00:00:00' - INTERVAL %s * n SECOND";
    SqlDump.load(
        database,
        ROWS.replace("$placed", placed.formatted(86_400 / ordersPerDay))
            .replace("$first", "100000000")
            .replace("$orders", String.valueOf(orders))
            .replace("$daily", String.valueOf(ordersPerDay)));
    analyze(database);
    return database;
  }

  /**
   * Keeps PostgreSQL from changing the plans during a measurement. Once it has analyzed a table of
   * one page, such as the write-offs, it scans that page instead of using an index.
   */
  void stopAutovacuum(DataSource database) {
    if (kind == DatabaseKind.POSTGRESQL) {
      String commands =
          "SELECT format('ALTER TABLE %I SET (autovacuum_enabled = false)', tablename) FROM pg_tables WHERE schemaname = current_schema()";
      TestSql.execute(database, String.join("; ", TestSql.query(database, commands)));
    }
  }

  void analyze(DataSource database) {
    String tables =
        Stream.of(
                "order",
                "order_item",
                "payment",
                "outside_payment",
                "refund",
                "repayment",
                "balance_history")
            .map("ordering_"::concat)
            .collect(Collectors.joining(", "));
    if (kind != DatabaseKind.POSTGRESQL) {
      TestSql.execute(database, "ANALYZE TABLE " + tables);
      return;
    }
    // Reads every row. With a random sample, the plans differ from run to run.
    Jdbi.create(database)
        .useHandle(
            handle -> {
              handle.execute("SET default_statistics_target = 1000");
              handle.execute("VACUUM ANALYZE " + tables);
              handle.execute("RESET default_statistics_target");
            });
  }
}

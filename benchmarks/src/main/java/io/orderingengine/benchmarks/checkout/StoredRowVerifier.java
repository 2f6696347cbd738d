package io.orderingengine.benchmarks.checkout;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.benchmarks.shop.CartGenerator;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.ShopOperations;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.Table;
import java.sql.SQLException;
import java.util.List;
import java.util.function.ToLongFunction;

/** Verifies the rows that an implementation has written during a benchmark. */
record StoredRowVerifier(OrderingStore store, CartGenerator carts) {
  static final int REPEATED = 100;
  private static final int CHUNK = 10_000;

  /**
   * Verifies the stored rows after a benchmark. First repeats the last checkouts with the same
   * idempotency keys; these repeats must not create new orders. Then closes {@code operations},
   * audits the rows, and compares the row counts with the numbers of completed calls.
   *
   * @param completed the number of orders
   * @param changed the number of payments and cancellations
   * @param issued the number of issued first-come coupons
   * @throws IllegalStateException if the rows are inconsistent or a row count is wrong
   */
  void verify(
      ShopOperations operations, Implementation kind, int completed, long changed, long issued)
      throws SQLException {
    for (int i = Math.max(0, completed - REPEATED);
        i < completed && kind != Implementation.UPDATE;
        i++) {
      operations.checkout(carts.get(i));
    }
    if (kind == Implementation.MAPS) { // this baseline verifies its own data in close()
      requireEqual("orders", completed, operations.checkout(carts.get(completed)));
      operations.close();
      return;
    }
    operations.close();
    if (kind == Implementation.UPDATE) {
      long sold = sum(Table.PRODUCT_OPTIONS, 0, row -> SeedData.STOCK - row.stock());
      requireEqual("updates", completed, sold);
      return;
    }
    List<Drift> drifts = OrderingEngine.builder().store(store).build().audit().drifts();
    if (!drifts.isEmpty()) {
      throw new IllegalStateException(drifts.size() + " rows are wrong: " + drifts.get(0));
    }
    boolean hasEvents = kind != Implementation.SILENT && kind != Implementation.RELAYED;
    requireEqual("orders", completed, countNew(Table.ORDERS));
    requireEqual("issued coupons", issued, countNew(Table.ISSUED_COUPONS));
    requireEqual("events", hasEvents ? completed + changed + issued : 0, countNew(Table.EVENTS));
  }

  static void requireEqual(String what, long expected, long stored) {
    if (stored != expected) {
      throw new IllegalStateException(
          "%d %s were expected, but %d are stored".formatted(expected, what, stored));
    }
  }

  private long countNew(Table<? extends Row> table) {
    return sum(table, carts.rows().lastId(), row -> 1);
  }

  private <R extends Row> long sum(Table<R> table, long afterId, ToLongFunction<R> number) {
    long sum = 0;
    List<R> rows = store.queries().chunk(table, afterId, CHUNK);
    while (!rows.isEmpty()) {
      sum += rows.stream().mapToLong(number).sum();
      rows = store.queries().chunk(table, rows.get(rows.size() - 1).id(), CHUNK);
    }
    return sum;
  }
}

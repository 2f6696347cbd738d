package io.orderingengine.benchmarks.checkout;

import io.orderingengine.OrderingEngine;
import io.orderingengine.audit.Drift;
import io.orderingengine.benchmarks.database.BenchmarkStore;
import io.orderingengine.benchmarks.shop.Address;
import io.orderingengine.benchmarks.shop.CartGenerator;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.ShopOperations;
import io.orderingengine.order.OrderStatus;
import io.orderingengine.spi.Row;
import io.orderingengine.spi.ShipmentItemRow;
import io.orderingengine.spi.Table;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Verifies the rows that an implementation has written during a benchmark. */
record StoredRowVerifier(BenchmarkStore shop, CartGenerator carts) {
  static final int REPEATED = 100;
  private static final int CHUNK = 10_000;

  /**
   * Verifies the stored rows after a benchmark. First repeats the last checkouts with the same
   * idempotency keys; these repeats must not create new orders. Then closes {@code operations},
   * audits the rows, and compares the row counts with the numbers of completed calls. If the carts
   * have an address, every order must have its user's address.
   *
   * @param completed the number of orders
   * @param changed the number of payments, shipments and cancellations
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
      long sold =
          rows(Table.PRODUCT_OPTIONS, 0).mapToLong(row -> SeedData.STOCK - row.stock()).sum();
      requireEqual("updates", completed, sold);
      return;
    }
    audit(drift -> false);
    boolean hasEvents = kind != Implementation.SILENT && kind != Implementation.RELAYED;
    requireEqual("orders", completed, countNew(Table.ORDERS));
    requireEqual("issued coupons", issued, countNew(Table.ISSUED_COUPONS));
    requireEqual("events", hasEvents ? completed + changed + issued : 0, countNew(Table.EVENTS));
    if (carts.hasAddress()) {
      requireEqual("orders with their address", completed, countOrdersWithAddress(kind));
    }
  }

  /**
   * Verifies that each purchase has closed its open payment, and shipped with a tracking number.
   */
  void verifyPurchases(long purchases) {
    long seeded = carts.rows().lastId();
    requireEqual(
        "closed payments",
        purchases,
        rows(Table.OPEN_PAYMENTS, seeded).filter(row -> row.checkAt() == null).count());
    requireEqual(
        "shipped orders",
        purchases,
        rows(Table.ORDERS, seeded).filter(row -> row.shippedAt() != null).count());
    requireEqual(
        "tracked parcels",
        purchases,
        rows(Table.SHIPMENT_ITEMS, seeded)
            .filter(row -> row.reference() != null)
            .mapToLong(ShipmentItemRow::orderId)
            .distinct()
            .count());
  }

  /**
   * Audits the rows of a rush, in which an interrupted call may also have committed. The baselines
   * do not count an order's open payments in its row, which shows in their unfinished purchases.
   */
  void verifyPaid(Implementation kind, long acknowledged) {
    audit(drift -> !kind.isEngine() && drift.toString().startsWith("number of open payments"));
    long stored =
        rows(Table.ORDERS, carts.rows().lastId())
            .filter(row -> row.status() == OrderStatus.PAID)
            .count();
    requireEqual("paid orders", acknowledged, Math.min(stored, acknowledged));
  }

  private void audit(Predicate<Drift> isExpected) {
    List<Drift> drifts =
        OrderingEngine.builder()
            .manualMaintenance()
            .store(shop.rows())
            .build()
            .audit()
            .drifts()
            .stream()
            .filter(isExpected.negate())
            .toList();
    if (!drifts.isEmpty()) {
      throw new IllegalStateException(drifts.size() + " rows are wrong: " + drifts.get(0));
    }
  }

  private long countOrdersWithAddress(Implementation kind) throws SQLException {
    Map<Long, Map<String, String>> stored = new HashMap<>();
    if (kind.isEngine()) {
      rows(Table.ORDER_METADATA, 0)
          .forEach(
              row ->
                  stored
                      .computeIfAbsent(row.orderId(), order -> new HashMap<>())
                      .put(row.metadataKey(), row.metadataValue()));
    } else {
      shop.addresses().forEach((order, address) -> stored.put(order, address.metadata()));
    }
    return rows(Table.ORDERS, carts.rows().lastId())
        .filter(order -> Address.of(order.userId()).metadata().equals(stored.get(order.id())))
        .count();
  }

  static void requireEqual(String what, long expected, long stored) {
    if (stored != expected) {
      throw new IllegalStateException(
          "%d %s were expected, but %d are stored".formatted(expected, what, stored));
    }
  }

  private long countNew(Table<? extends Row> table) {
    return rows(table, carts.rows().lastId()).count();
  }

  private <R extends Row> Stream<R> rows(Table<R> table, long afterId) {
    var queries = shop.rows().queries();
    return Stream.iterate(
            queries.chunk(table, afterId, CHUNK),
            chunk -> !chunk.isEmpty(),
            chunk -> queries.chunk(table, chunk.get(chunk.size() - 1).id(), CHUNK))
        .flatMap(List::stream);
  }
}

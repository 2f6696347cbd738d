package io.orderingengine.benchmarks.database;

import io.orderingengine.benchmarks.shop.Address;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.ShopOperations;
import io.orderingengine.spi.OrderingStore;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;

/**
 * A store with seed data, against which the checkout implementations are measured. The store stays
 * open until the JVM exits.
 */
public interface BenchmarkStore {
  static BenchmarkStore open(StoreKind kind, SeedData rows, BenchmarkSettings settings)
      throws IOException, SQLException {
    return switch (kind) {
      case MEMORY -> new InMemoryBenchmarkStore(rows.inMemory(), rows);
      case WIDE -> new SimulatedServerStore(rows.inMemory(), settings);
      default -> new DatabaseBenchmarkStore(kind, rows, settings);
    };
  }

  /**
   * Opens an implementation on this store.
   *
   * @throws IllegalArgumentException if this store does not support the implementation
   */
  ShopOperations open(Implementation kind);

  /** Returns the underlying store, for seeding, queries and verification. */
  OrderingStore rows();

  /** Returns the number of rows in the application's own table. */
  default long applicationRows() throws SQLException {
    return 0;
  }

  /** Returns the addresses that a baseline has stored, by order id. */
  default Map<Long, Address> addresses() throws SQLException {
    return Map.of();
  }

  /** Permanently drops the foreign keys of all tables. Works only on PostgreSQL. */
  default void dropForeignKeys() throws SQLException {
    throw new UnsupportedOperationException("this store has no foreign keys");
  }

  /** Returns the total CPU time of the database's processes so far, or 0 if unknown. */
  default long cpuNanos() {
    return 0;
  }
}

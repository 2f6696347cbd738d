package io.orderingengine.benchmarks.checkout;

import io.orderingengine.spi.OrderingStore;
import java.io.IOException;
import java.sql.SQLException;

/** A store with the initial rows, on which an arm can work. It stays open until this JVM ends. */
interface Shop {
  static Shop open(StoreKind kind, InitialRows rows, Settings settings)
      throws IOException, SQLException {
    return switch (kind) {
      case MEMORY -> new MemoryShop(rows.inMemory(), rows);
      case WIDE -> new WideShop(rows.inMemory(), settings);
      default -> new DatabaseShop(DatabaseServer.start(kind, settings), rows, settings);
    };
  }

  /**
   * Opens an arm.
   *
   * @throws IllegalArgumentException if this store does not have it
   */
  Arm open(Implementation kind);

  /** The rows, for queries and checks. */
  OrderingStore rows();

  /** Returns the number of rows that a {@link HostTransaction} has inserted. */
  default long hostRows() throws SQLException {
    return 0;
  }

  /** Drops the foreign keys of the engine's tables permanently. Needs PostgreSQL. */
  default void dropForeignKeys() throws SQLException {
    throw new UnsupportedOperationException("this store has no foreign keys");
  }

  /** The processor time of the database's processes so far, or 0 if they are not known. */
  default long cpuNanos() {
    return 0;
  }
}

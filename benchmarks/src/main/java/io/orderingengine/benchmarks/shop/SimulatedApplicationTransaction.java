package io.orderingengine.benchmarks.shop;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Simulates an application's transaction, which places an order and then inserts a row into the
 * application's own table. Thread-safe.
 */
public final class SimulatedApplicationTransaction {
  public static final String TABLE = "benchmark_shipment";

  @SuppressWarnings("ThreadLocalUsage") // each pool needs its own ThreadLocal
  private final ThreadLocal<@Nullable Connection> current = new ThreadLocal<>();

  private final DataSource pool;

  /** Places an order, and returns its id. */
  public interface Work {
    long order(Connection connection) throws SQLException;
  }

  public SimulatedApplicationTransaction(DataSource pool) {
    this.pool = pool;
  }

  public @Nullable Connection current() {
    return current.get();
  }

  /**
   * Runs {@code work} in a new transaction, waits for {@code holdTime}, and commits. After a
   * failure, the pool rolls the transaction back when the connection is closed.
   */
  public long run(Duration holdTime, Work work) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      current.set(connection);
      long order = work.order(connection);
      try (PreparedStatement insert =
          connection.prepareStatement("INSERT INTO " + TABLE + " (order_id) VALUES (?)")) {
        insert.setLong(1, order);
        insert.execute();
      }
      park(holdTime);
      connection.commit();
      return order;
    } finally {
      current.remove();
    }
  }

  /**
   * Sleeps to simulate the application's work. Loops because {@code parkNanos} can return early.
   */
  public static void park(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}

package io.orderingengine.benchmarks.checkout;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of the application, in which it orders and then inserts a row of its own.
 * Thread-safe.
 */
final class HostTransaction {
  static final String TABLE = "benchmark_shipment";

  @SuppressWarnings("ThreadLocalUsage") // one for each pool
  private final ThreadLocal<@Nullable Connection> current = new ThreadLocal<>();

  private final DataSource pool;

  /** Places an order, and returns its id. */
  interface Work {
    long order(Connection connection) throws SQLException;
  }

  HostTransaction(DataSource pool) {
    this.pool = pool;
  }

  @Nullable Connection current() {
    return current.get();
  }

  /** The pool rolls back a connection that is closed after a failure. */
  long run(Duration hostWork, Work work) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      current.set(connection);
      long order = work.order(connection);
      JdbcArm.execute(connection, "INSERT INTO " + TABLE + " (order_id) VALUES (?)", order);
      park(hostWork);
      connection.commit();
      return order;
    } finally {
      current.remove();
    }
  }

  /** Simulates the application's work. Loops because a thread can be unparked early. */
  static void park(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    for (long left = time.toNanos(); left > 0; left = end - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}

package io.orderingengine.jdbi.pool;

import java.sql.Connection;
import java.sql.SQLException;

/** A connection that the reserve has borrowed from the pool. Guarded by the reserve's lock. */
final class BorrowedConnection {
  final Connection connection;
  ConnectionPurpose purpose = ConnectionPurpose.COMMAND;
  boolean wasUsed;
  private final long begin = System.nanoTime();

  BorrowedConnection(Connection connection) {
    this.connection = connection;
  }

  boolean isOlderThan(long nanos) {
    return System.nanoTime() - begin > nanos;
  }

  /**
   * Returns whether the connection is closed. Also checks the physical connection, because a pool's
   * wrapper may still appear open.
   */
  static boolean isClosed(Connection connection) {
    try {
      return connection.isClosed() || physical(connection).isClosed();
    } catch (SQLException | RuntimeException e) {
      return false;
    }
  }

  static Connection physical(Connection connection) throws SQLException {
    return connection.isWrapperFor(Connection.class)
        ? connection.unwrap(Connection.class)
        : connection;
  }

  /**
   * Closes the physical connection, which a closed pool leaves open if the driver does not support
   * {@code abort}.
   */
  void closePhysical() {
    try {
      physical(connection).close();
    } catch (SQLException | RuntimeException e) {
      // The pool has already closed the connection.
    }
  }
}

package io.orderingengine.jdbi;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the connection of the application's open transaction on the calling thread, for example
 * from a {@link ThreadLocal}, a JDBI handle or Spring. The store neither closes the connection nor
 * ends its transaction.
 *
 * <p>An implementation must follow these rules:
 *
 * <ul>
 *   <li>Expect several calls to {@link #current} per command.
 *   <li>Return null when called on the engine's own threads.
 *   <li>Return only connections to the store's database.
 *   <li>Never return null inside a transaction. Otherwise, the engine commits the command in a
 *       separate transaction and reports no error.
 * </ul>
 */
@FunctionalInterface
public interface HostConnection {
  /**
   * Returns the connection, or null if the calling thread has no open transaction. A connection in
   * autoCommit mode counts as no transaction.
   */
  @Nullable Connection current() throws SQLException;
}

package io.orderingengine.jdbi;

import java.sql.Connection;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Supplies the connection of the application's open transaction on the calling thread, for example
 * from a {@link ThreadLocal}, a JDBI handle or Spring. The store neither closes the connection nor
 * ends its transaction.
 *
 * <p>The store calls {@link #current} several times per command. It also calls the method on the
 * engine's own threads, where the method must return null. The connection must be to the store's
 * database. If the method wrongly returns null inside a transaction, the engine commits the command
 * in a separate transaction and reports no error.
 */
@FunctionalInterface
public interface HostConnection {
  /**
   * Returns the connection, or null if the calling thread has no open transaction. A connection in
   * autoCommit mode counts as no transaction.
   */
  @Nullable Connection current() throws SQLException;
}

package io.orderingengine.jdbi.transaction;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.jdbi.HostConnection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.IntSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a pool that takes part in JTA transactions itself. Inside of a transaction,
 * all connections that a thread borrows belong to it, so each step of a command borrows its own and
 * closes it. Thread-safe.
 */
public final class JtaConnections implements HostConnection {
  // jakarta.transaction.Status has these numbers, but this module does not depend on it.
  private static final int ACTIVE = 0;
  private static final int MARKED_ROLLBACK = 1;
  private static final int COMMITTED = 3;
  private static final int NO_TRANSACTION = 6;

  private final DataSource pool;
  private final IntSupplier status;
  private final @Nullable Runnable setRollbackOnly;
  private final JtaEnlistment enlistment;

  public JtaConnections(DataSource pool, IntSupplier status, @Nullable Runnable setRollbackOnly) {
    this.setRollbackOnly = setRollbackOnly;
    this.pool = pool;
    this.status = status;
    enlistment = new JtaEnlistment(pool);
  }

  /**
   * Borrows a connection if the calling thread has a transaction. After a commit, callbacks still
   * see the transaction, but no other commit follows: there, the engine commits on its own.
   */
  @Override
  public @Nullable Connection current() throws SQLException {
    return switch (status.getAsInt()) {
      case ACTIVE -> borrow();
      case MARKED_ROLLBACK -> borrowIfStillPossible();
      case COMMITTED, NO_TRANSACTION -> null;
      default ->
          throw new HostTransactionLostException(
              new SQLException("it has timed out, or was rolled back already"));
    };
  }

  /** Marks the calling thread's transaction, or returns false if the host has given no means to. */
  boolean markForRollback() {
    if (setRollbackOnly == null) {
      return false;
    }
    setRollbackOnly.run();
    return true;
  }

  private Connection borrow() throws SQLException {
    enlistment.require();
    return pool.getConnection();
  }

  /** A pool only lends a connection that the transaction had before it was marked. */
  private Connection borrowIfStillPossible() throws SQLException {
    try {
      return borrow();
    } catch (SQLException refused) {
      throw new HostTransactionLostException(refused);
    }
  }
}

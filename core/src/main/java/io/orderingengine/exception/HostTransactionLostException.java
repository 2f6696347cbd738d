package io.orderingengine.exception;

/**
 * Thrown if a command ran inside your transaction, and your transaction can no longer be completed.
 * The cause is a deadlock, a conflict with another transaction, or a lost connection. Roll back and
 * retry the whole transaction. Do not commit, because the database may already have rolled back
 * part of the transaction.
 *
 * <p>Most conflicts occur only above the isolation level READ COMMITTED. MySQL and MariaDB default
 * to REPEATABLE READ.
 */
public final class HostTransactionLostException extends StoreException {
  private static final long serialVersionUID = 1;
  private static final String ISOLATION_HINT =
      " (the isolation level READ COMMITTED avoids most conflicts; on Spring, use"
          + " @Transactional(isolation = Isolation.READ_COMMITTED))";

  /** Creates an exception with the given cause. */
  public HostTransactionLostException(Exception cause) {
    super(
        "the transaction cannot be completed, roll back and run your transaction again: "
            + cause.getMessage()
            + (isConflict(cause) ? ISOLATION_HINT : ""),
        cause);
  }

  private static boolean isConflict(Exception cause) {
    return cause instanceof StoreConflictException
        || cause.getCause() instanceof StoreConflictException;
  }
}

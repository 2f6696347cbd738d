package io.orderingengine.exception;

/**
 * Thrown if a command ran inside your transaction, and your transaction can no longer be completed.
 * The cause is a deadlock, a conflict with another transaction, or a lost connection. Roll back and
 * retry the whole transaction. Do not commit, because the database may already have rolled back
 * part of the transaction.
 */
public final class HostTransactionLostException extends StoreException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with the given cause. */
  public HostTransactionLostException(Exception cause) {
    super(
        "the transaction cannot be completed, roll back and run your transaction again: "
            + cause.getMessage(),
        cause);
  }
}

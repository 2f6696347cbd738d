package io.orderingengine.spi;

import io.orderingengine.exception.StoreConflictException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a {@linkplain io.orderingengine.spi guard} fails or a unique key already exists,
 * because another transaction committed first. Nothing was written. The engine reads the rows again
 * and re-evaluates the command.
 */
public final class StoreGuardException extends StoreConflictException {
  private static final long serialVersionUID = 1;

  /** Creates an exception with a message. */
  public StoreGuardException(String message) {
    super(message);
  }

  /** Creates an exception with a message and its cause. */
  public StoreGuardException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}

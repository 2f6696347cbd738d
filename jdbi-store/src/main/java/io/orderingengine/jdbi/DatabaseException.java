package io.orderingengine.jdbi;

import io.orderingengine.exception.StoreException;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when the database reports an error. The cause is the {@link SQLException}. Nothing was
 * written. The message omits the values of rows, but the cause may contain them.
 */
public final class DatabaseException extends StoreException {
  private static final long serialVersionUID = 1;

  private final @Nullable String sqlState;

  /** Creates an exception with the given message and cause. */
  public DatabaseException(String message, SQLException cause) {
    super(message, cause);
    sqlState = cause.getSQLState();
  }

  /** Returns the SQLSTATE of the database error, or null if the error has none. */
  public @Nullable String sqlState() {
    return sqlState;
  }
}

package io.orderingengine.internal.command;

import io.orderingengine.exception.HostTransactionLostException;
import io.orderingengine.exception.StoreConflictException;
import io.orderingengine.spi.StoreQueries;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A command that can run under an idempotency key, because its result can be read again later. */
public interface RepeatableCommand<T> extends Command<T> {
  /** The scope of its idempotency keys: the user's id, or 0 for the shop. */
  default long scope() {
    return 0;
  }

  /** Adds the command's arguments, which must be the same in each retry under a key. */
  void describe(Fingerprint content);

  /** The result of an earlier run, in its current state. */
  T read(StoreQueries queries, long resultId, Instant now);

  /**
   * Checks that a row of the result can be seen. In a host's transaction above READ COMMITTED, H2
   * takes the snapshot of each table when that is first read, and so may show a key without its
   * result.
   */
  default <R> R visible(@Nullable R row) {
    if (row == null) {
      throw new HostTransactionLostException(
          new StoreConflictException(
              "the snapshot is too old to read the result for this idempotency key"));
    }
    return row;
  }
}

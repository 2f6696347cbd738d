package io.orderingengine.explorer.pairs;

import io.orderingengine.explorer.StoredRows;
import io.orderingengine.spi.OrderingStore;
import java.util.function.Supplier;

/** The storage that two engines share in a {@link Race}. */
public interface Stage {
  /** Replaces all rows, and connects the first engine's store to the pause. */
  void reset(StoredRows rows, Pause pause);

  /** Returns the store of the first engine, which reports each statement to the pause. */
  OrderingStore first();

  OrderingStore second();

  /** Returns the stored rows. Every run ends with this call. */
  default StoredRows rows() {
    return StoredRows.of(second());
  }

  /**
   * Runs a call on one of the stores as the application would, for example in a transaction.
   *
   * @param otherCommits the most commits that the other engine makes meanwhile
   */
  default Object run(OrderingStore store, Supplier<Object> call, int otherCommits) {
    return call.get();
  }

  /** Returns whether a session waits for a row lock. */
  default boolean isBlocked() {
    return false;
  }
}

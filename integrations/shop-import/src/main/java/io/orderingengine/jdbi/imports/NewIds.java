package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.OrderingStore;
import org.jspecify.annotations.Nullable;

/**
 * Provides ids for rows that the existing shop does not have. They are higher than all of the
 * shop's ids, and the ids that the engine assigns later are higher still.
 */
final class NewIds {
  private final long last;
  private final @Nullable OrderingStore store;
  private long next;
  private long end;

  /**
   * @param last the largest id of the existing shop
   * @param store null if nothing is to be written
   */
  NewIds(long last, @Nullable OrderingStore store) {
    this.last = last;
    this.store = store;
    if (store != null) {
      store.reserveIdsUpTo(beside(last + 1));
    }
  }

  /**
   * Returns the id for an extra row that is derived from an old one. It is the same in every run.
   *
   * @param oldId 0 for a row that belongs to the whole shop
   */
  long beside(long oldId) {
    return last + 1 + oldId;
  }

  /** Returns an unused id. Use it only for rows that are written together with an old row. */
  long next() {
    if (next == end) {
      next = store == null ? 1 : store.reserveIds(OrderingStore.MAX_IDS);
      end = next + OrderingStore.MAX_IDS;
    }
    return next++;
  }
}

package io.orderingengine.jdbi.imports;

import io.orderingengine.spi.OrderingStore;
import org.jspecify.annotations.Nullable;

/**
 * Generates ids for rows that do not exist in the source shop. These ids are higher than all source
 * ids, and lower than the ids that the engine assigns later.
 */
final class ImportIdGenerator {
  private final long last;
  private final @Nullable OrderingStore store;
  private long next;
  private long end;

  /**
   * Creates a generator.
   *
   * @param last the highest id in the source shop
   * @param store the target store, or null if nothing is written
   */
  ImportIdGenerator(long last, @Nullable OrderingStore store) {
    this.last = last;
    this.store = store;
    if (store != null) {
      store.reserveIdsUpTo(derivedFrom(last + 1));
    }
  }

  /**
   * Returns the id for an extra row that is derived from a source row. The id is the same in every
   * run.
   *
   * @param sourceId the source row's id, or 0 for a row that exists once per shop
   */
  long derivedFrom(long sourceId) {
    return last + 1 + sourceId;
  }

  /**
   * Returns an unused id. The id can differ between runs of the import. Use it only for a row that
   * is committed atomically with a row copied from the source.
   */
  long next() {
    if (next == end) {
      next = store == null ? 1 : store.reserveIds(OrderingStore.MAX_IDS);
      end = next + OrderingStore.MAX_IDS;
    }
    return next++;
  }
}

package io.orderingengine.contract.races;

import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;

/** Seeded bug: never stores idempotency keys. */
final class KeyDroppingStore extends SeededBugStore {
  KeyDroppingStore(OrderingStore store) {
    super(store);
  }

  @Override
  public boolean inserts(Table<?> table) {
    return table != Table.COMMAND_KEYS;
  }
}

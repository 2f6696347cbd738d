package io.orderingengine.contract;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;

/** A store that simulates a process crash just before delivered events are deleted. */
final class EndingStore extends PlantedStore {
  /** Thrown by the commit that would have deleted events. */
  static final class Ended extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  EndingStore(OrderingStore store) {
    super(store);
  }

  @Override
  public void commit(Changes changes) {
    if (!changes.deletes(Table.EVENTS).isEmpty()) {
      throw new Ended();
    }
    super.commit(changes);
  }
}

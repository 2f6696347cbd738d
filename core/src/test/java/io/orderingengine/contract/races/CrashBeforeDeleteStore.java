package io.orderingengine.contract.races;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.Table;

/** A store that simulates a process crash just before delivered events are deleted. */
public final class CrashBeforeDeleteStore extends SeededBugStore {
  /** Thrown by the commit that would have deleted events. */
  public static final class SimulatedCrash extends RuntimeException {
    private static final long serialVersionUID = 1;
  }

  public CrashBeforeDeleteStore(OrderingStore store) {
    super(store);
  }

  @Override
  public void commit(Changes changes) {
    if (!changes.deletes(Table.EVENTS).isEmpty()) {
      throw new SimulatedCrash();
    }
    super.commit(changes);
  }
}

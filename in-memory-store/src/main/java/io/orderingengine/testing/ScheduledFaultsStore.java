package io.orderingengine.testing;

import io.orderingengine.spi.Changes;
import io.orderingengine.spi.ForwardingStore;
import io.orderingengine.spi.OrderingStore;
import io.orderingengine.spi.RowKeys;
import io.orderingengine.spi.Rows;
import io.orderingengine.spi.StoreQueries;
import java.util.function.Function;

/** A store decorator that injects the faults scheduled through a {@link TestStore}. Thread-safe. */
final class ScheduledFaultsStore extends ForwardingStore {
  private final TestStore faults;

  ScheduledFaultsStore(OrderingStore store, TestStore faults) {
    super(store);
    this.faults = faults;
  }

  @Override
  public Rows read(RowKeys keys) {
    return faults.read(() -> super.read(keys));
  }

  @Override
  public void commit(Changes changes) {
    faults.commit(() -> super.commit(changes));
  }

  @Override
  public StoreQueries queries() {
    return faults.read(super::queries);
  }

  @Override
  public <R> R atOneMoment(Function<StoreQueries, R> reads) {
    return faults.read(() -> super.atOneMoment(reads));
  }
}

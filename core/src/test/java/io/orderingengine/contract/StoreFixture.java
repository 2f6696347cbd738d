package io.orderingengine.contract;

import io.orderingengine.spi.OrderingStore;

/** The initially empty storage of one test. The test may open and close stores on it repeatedly. */
@FunctionalInterface
public interface StoreFixture extends AutoCloseable {
  /** Opens a store on the current data. */
  OrderingStore open();

  /** Discards the data. */
  @Override
  default void close() {}
}

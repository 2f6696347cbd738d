package io.orderingengine.examples.demos;

import io.orderingengine.OrderingEngine;
import io.orderingengine.spi.OrderingStore;
import java.util.function.Function;

/** Demo storage in an in-memory store, whose rows outlive each engine. */
record InMemoryDemoStorage(OrderingStore store) implements DemoStorage {
  @Override
  public <R> R withEngine(Function<OrderingEngine, R> work) {
    try (OrderingEngine engine = OrderingEngine.builder().store(store).build()) {
      return work.apply(engine);
    }
  }

  @Override
  public String name() {
    return "in-memory";
  }

  @Override
  public void close() {}
}

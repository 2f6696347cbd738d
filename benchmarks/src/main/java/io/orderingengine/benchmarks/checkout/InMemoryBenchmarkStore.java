package io.orderingengine.benchmarks.checkout;

import io.orderingengine.spi.OrderingStore;

/** The engine's in-memory store, filled with the seed data. */
record InMemoryBenchmarkStore(OrderingStore rows, SeedData initial) implements BenchmarkStore {
  @Override
  public ShopOperations open(Implementation kind) {
    return switch (kind) {
      case OURS, SILENT, RELAYED -> EngineShopOperations.of(kind, rows, () -> rows, null);
      case MAPS -> new HashMapBaseline(initial);
      default -> throw new IllegalArgumentException("the in-memory store has no arm " + kind);
    };
  }
}

package io.orderingengine.benchmarks.database;

import io.orderingengine.benchmarks.baseline.HashMapBaseline;
import io.orderingengine.benchmarks.shop.EngineShopOperations;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.SeedData;
import io.orderingengine.benchmarks.shop.ShopOperations;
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

package io.orderingengine.benchmarks.checkout;

import io.orderingengine.spi.OrderingStore;

/** The engine's in-memory store, filled with the seed data. */
record MemoryShop(OrderingStore rows, InitialRows initial) implements Shop {
  @Override
  public Arm open(Implementation kind) {
    return switch (kind) {
      case OURS, SILENT, RELAYED -> EngineArm.of(kind, rows, () -> rows, null);
      case MAPS -> new MapsArm(initial);
      default -> throw new IllegalArgumentException("the in-memory store has no arm " + kind);
    };
  }
}

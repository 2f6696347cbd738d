package io.orderingengine.upgrade;

import io.orderingengine.OrderingEngine;
import io.orderingengine.OrderingEngineBuilder;

/** Calls that work with the jars of every release. */
public final class AnyRelease {
  private AnyRelease() {}

  /** Returns a builder of an engine that starts no maintenance by itself. */
  public static OrderingEngineBuilder builder() {
    OrderingEngineBuilder builder = OrderingEngine.builder();
    try {
      return builder.manualMaintenance();
    } catch (NoSuchMethodError alwaysManual) {
      return builder;
    }
  }
}

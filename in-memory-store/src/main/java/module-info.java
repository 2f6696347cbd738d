/**
 * Provides an in-memory store, for tests and for shops whose orders need not outlive the process,
 * and a testing kit in {@code io.orderingengine.testing}.
 */
module io.orderingengine.memory {
  requires transitive io.orderingengine.core;
  requires static transitive org.jspecify;
  requires static org.junit.jupiter.api;

  exports io.orderingengine.memory;
  exports io.orderingengine.testing;
}

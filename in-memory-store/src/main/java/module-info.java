/**
 * Provides an in-memory store and a testing kit ({@code io.orderingengine.testing}). The store is
 * for tests and for shops that do not need to keep data after the process exits.
 */
module io.orderingengine.memory {
  requires transitive io.orderingengine.core;
  requires static transitive org.jspecify;
  requires static org.junit.jupiter.api;
  requires static org.assertj.core;

  exports io.orderingengine.memory;
  exports io.orderingengine.testing;
}

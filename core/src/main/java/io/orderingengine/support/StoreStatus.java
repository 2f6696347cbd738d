package io.orderingengine.support;

/**
 * The facts about an engine's store that the integrations check at startup. The engine's
 * maintenance implements this interface, because a framework may proxy the engine. Thread-safe.
 */
public interface StoreStatus {
  /** Returns whether the store keeps its rows only in memory. */
  boolean isInMemory();

  /** Returns whether the store must join transactions, but has joined none on this thread. */
  boolean failsToJoin();
}

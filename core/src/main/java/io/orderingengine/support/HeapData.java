package io.orderingengine.support;

/**
 * Implemented by the queries of a store whose data exists only in this heap. Once nothing refers to
 * such a store, maintaining it is pointless.
 */
public interface HeapData {
  /** Keeps {@code object} reachable for as long as the data is. Thread-safe. */
  void retain(Object object);
}

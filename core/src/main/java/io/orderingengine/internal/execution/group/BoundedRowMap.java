package io.orderingengine.internal.execution.group;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A bounded map of the most recently added rows of one table. Keeps two generations of up to 10,000
 * rows each, and discards the older generation when the newer one is full. Thread-safe.
 */
final class BoundedRowMap<V> {
  static final int GENERATION_SIZE = 10_000;

  private volatile Map<Long, V> newer = new ConcurrentHashMap<>();
  private volatile Map<Long, V> older = new ConcurrentHashMap<>();

  /**
   * Returns the row, or null if it is absent. In rare cases, also returns null while another thread
   * is adding a row.
   */
  @Nullable V get(long id) {
    V row = newer.get(id);
    return row == null ? older.get(id) : row;
  }

  void put(long id, V row) {
    if (newer.size() >= GENERATION_SIZE) {
      rotateGenerations();
    }
    newer.put(id, row);
  }

  private synchronized void rotateGenerations() {
    if (newer.size() >= GENERATION_SIZE) {
      older = newer;
      newer = new ConcurrentHashMap<>();
    }
  }

  void remove(long id) {
    newer.remove(id);
    older.remove(id);
  }

  void clear() {
    newer.clear();
    older.clear();
  }
}

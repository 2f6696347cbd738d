package io.orderingengine.internal.engine.execution.group;

import io.orderingengine.spi.Row;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A bounded map of the most recently added rows of one table. Keeps two generations of up to 10,000
 * rows each, and discards the older generation when the newer one is full. Thread-safe.
 */
final class BoundedRowMap {
  static final int GENERATION_SIZE = 10_000;

  private volatile Map<Long, Row> newer = new ConcurrentHashMap<>();
  private volatile Map<Long, Row> older = new ConcurrentHashMap<>();

  /**
   * Returns the row, or null if it is absent. In rare cases, also returns null while another thread
   * is adding a row.
   */
  @Nullable Row get(long id) {
    Row row = newer.get(id);
    return row == null ? older.get(id) : row;
  }

  void add(Row row) {
    if (newer.size() >= GENERATION_SIZE) {
      rotateGenerations();
    }
    newer.put(row.id(), row);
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

package io.orderingengine.jdbi.pool;

/** The kinds of slow work that may use only a part of a pool. Each kind has its own queue. */
public enum PoolShare {
  /** Searches for products and customers. */
  SEARCHES("searches"),
  /** The reports' queries over a period. */
  SUMS("sums over a period"),
  /** The wait in a locked row's queue. */
  LOCK_WAITS("waits for locked rows");

  /** Assumed for a pool whose size cannot be read: HikariCP's default. */
  private static final int DEFAULT_POOL_SIZE = 10;

  final String label;

  PoolShare(String label) {
    this.label = label;
  }

  static int orDefault(int poolSize) {
    return poolSize > 0 ? poolSize : DEFAULT_POOL_SIZE;
  }

  /**
   * Returns the number of connections. A wait for a lock needs a pool whose reserve has a second
   * connection for other commands.
   *
   * @param poolSize the pool's current maximum size, or 0 if unknown
   */
  int of(int poolSize) {
    int size = orDefault(poolSize);
    return switch (this) {
      case SEARCHES -> Math.max(1, size / 3);
      case SUMS -> Math.max(1, (size + 1) / 3);
      case LOCK_WAITS -> Math.min(1, size / 4);
    };
  }
}

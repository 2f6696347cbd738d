package io.orderingengine.benchmarks.database;

/** The stores that a benchmark can run on. */
public enum StoreKind {
  MEMORY(300_000),

  /** A simulated database server with a configurable number of cores. */
  WIDE(60_000),

  /** H2 in memory. */
  H2(15_000),
  H2_FILE(8_000),
  POSTGRESQL(15_000),
  MARIADB(8_000),
  /** MySQL, with the driver and pool settings that are recommended for the engine. */
  MYSQL(8_000),
  /** MySQL, with no driver settings in the URL. The tuned baselines add theirs. */
  MYSQL_PLAIN(8_000),

  /** The existing database at {@link BenchmarkSettings#url}. */
  URL(15_000);

  /**
   * An upper bound on the throughput of any implementation on this store. The bound determines how
   * many coupons are prepared, because each checkout uses one coupon.
   */
  public final int checkoutsPerSecond;

  StoreKind(int checkoutsPerSecond) {
    this.checkoutsPerSecond = checkoutsPerSecond;
  }

  /** Returns whether the benchmark starts a database server for this store. */
  public boolean hasServer() {
    return this == POSTGRESQL || this == MARIADB || this == MYSQL || this == MYSQL_PLAIN;
  }
}

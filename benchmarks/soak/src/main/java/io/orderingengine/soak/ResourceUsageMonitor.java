package io.orderingengine.soak;

import com.zaxxer.hikari.HikariDataSource;
import io.orderingengine.event.Delivery;
import java.lang.management.ManagementFactory;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Samples the heap, connections, threads, temporary rows and latency of a running engine, and
 * checks that they do not keep growing.
 */
final class ResourceUsageMonitor {
  /** A query that counts the rows of the tables that the engine purges. */
  private static final String ROWS =
      Stream.of("event", "event_delay", "sales", "command_key", "commit_marker")
          .map(table -> "(SELECT COUNT(*) FROM ordering_" + table + ")")
          .collect(Collectors.joining(" + ", "SELECT ", ""));

  private final HikariDataSource pool;
  private final ThreadCountMonitor threads;
  private final List<Map<Metric, Long>> samples = new ArrayList<>();

  /**
   * A sampled metric. Its value late in the run may be at most {@code factor * early + slack},
   * where {@code early} is its value early in the run.
   */
  private enum Metric {
    HEAP("MB of heap", 1.2, 10),
    CONNECTIONS("connections", 1, 2),
    ROWS("rows that are not kept", 1.5, 1_000),
    TIME("µs for 99 of 100 calls", 2, 5_000);

    final String unit;
    final double factor;
    final long slack;

    Metric(String unit, double factor, long slack) {
      this.unit = unit;
      this.factor = factor;
      this.slack = slack;
    }
  }

  /** The medians of a metric in an early and a late part of the run. */
  private record Growth(Metric metric, long early, long late) {
    boolean isFlat() {
      return late <= metric.factor * early + metric.slack;
    }

    @Override
    public String toString() {
      return "%,d → %,d %s%s".formatted(early, late, metric.unit, isFlat() ? "" : " (TOO MUCH)");
    }
  }

  ResourceUsageMonitor(HikariDataSource pool) {
    this.pool = pool;
    threads = new ThreadCountMonitor(threadBounds(pool.getMaximumPoolSize()));
  }

  /**
   * Returns the maximum size of each of the engine's thread pools. There is at most one commit
   * thread per two connections. The connection reserve has a timer thread, plus one thread per
   * requested connection. The event relay has two dispatcher threads, plus its handler threads.
   * Each of the four queues of shared reads has up to 128 threads.
   */
  private static Map<String, Integer> threadBounds(int connections) {
    return Map.of(
        "ordering-engine-lane",
        connections / 2,
        "ordering-engine-turns",
        1,
        "ordering-engine-reads",
        4 * 128,
        "ordering-engine-connections",
        1 + connections,
        "ordering-engine-events",
        2 + Delivery.to(event -> {}).threads());
  }

  /**
   * Takes one sample.
   *
   * @param micros the 99th percentile of the latency since the previous sample
   */
  void sample(long micros) throws SQLException {
    System.gc();
    threads.sample();
    samples.add(
        Map.of(
            Metric.HEAP,
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
            Metric.CONNECTIONS,
            (long) pool.getHikariPoolMXBean().getTotalConnections(),
            Metric.ROWS,
            rows(),
            Metric.TIME,
            micros));
  }

  private long rows() throws SQLException {
    try (Connection connection = pool.getConnection();
        Statement statement = connection.createStatement();
        ResultSet count = statement.executeQuery(ROWS)) {
      count.next();
      return count.getLong(1);
    }
  }

  /** Compares the run's second quarter with its last quarter. The first quarter is warm-up. */
  SoakResult growth() {
    int quarter = samples.size() / 4;
    List<Growth> all =
        Arrays.stream(Metric.values())
            .map(
                metric ->
                    new Growth(
                        metric,
                        median(metric, quarter, 2 * quarter),
                        median(metric, samples.size() - quarter, samples.size())))
            .toList();
    SoakResult ofThreads = threads.growth();
    return new SoakResult(
        all.stream().allMatch(Growth::isFlat) && ofThreads.passed(),
        all.stream().map(growth -> growth + ", ").collect(Collectors.joining())
            + ofThreads.summary());
  }

  private long median(Metric metric, int from, int until) {
    long[] part =
        samples.subList(from, until).stream()
            .mapToLong(sample -> sample.getOrDefault(metric, 0L))
            .sorted()
            .toArray();
    return part[part.length / 2];
  }
}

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
final class Footprint {
  /** A query that counts the rows of the tables that the engine purges. */
  private static final String ROWS =
      Stream.of("event", "event_delay", "sales", "command_key", "commit_marker")
          .map(table -> "(SELECT COUNT(*) FROM ordering_" + table + ")")
          .collect(Collectors.joining(" + ", "SELECT ", ""));

  private final HikariDataSource pool;
  private final ThreadCounts threads;
  private final List<Map<Need, Long>> samples = new ArrayList<>();

  /** A sampled metric. Its late value may be at most {@code factor * early value + slack}. */
  private enum Need {
    HEAP("MB of heap", 1.2, 10),
    CONNECTIONS("connections", 1, 2),
    ROWS("rows that are not kept", 1.5, 1_000),
    TIME("µs for 99 of 100 calls", 2, 5_000);

    final String unit;
    final double factor;
    final long slack;

    Need(String unit, double factor, long slack) {
      this.unit = unit;
      this.factor = factor;
      this.slack = slack;
    }
  }

  /** The medians of a metric in an early and a late part of the run. */
  private record Growth(Need need, long early, long late) {
    boolean isFlat() {
      return late <= need.factor * early + need.slack;
    }

    @Override
    public String toString() {
      return "%,d → %,d %s%s".formatted(early, late, need.unit, isFlat() ? "" : " (TOO MUCH)");
    }
  }

  Footprint(HikariDataSource pool) {
    this.pool = pool;
    threads = new ThreadCounts(threadBounds(pool.getMaximumPoolSize()));
  }

  /**
   * Returns the maximum sizes of the engine's thread pools. Commit threads use at most half of the
   * connections. The connection reserve has a timer thread, and one thread for each connection that
   * it waits for. The event relay has two dispatcher threads in addition to its handler threads.
   */
  private static Map<String, Integer> threadBounds(int connections) {
    return Map.of(
        "ordering-engine-lane", connections / 2,
        "ordering-engine-connections", 1 + connections,
        "ordering-engine-events", 2 + Delivery.to(event -> {}).threads());
  }

  /**
   * Takes one sample.
   *
   * @param micros the 99th percentile of the latency since the previous sample
   */
  void look(long micros) throws SQLException {
    System.gc();
    threads.sample();
    samples.add(
        Map.of(
            Need.HEAP,
            ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() >> 20,
            Need.CONNECTIONS,
            (long) pool.getHikariPoolMXBean().getTotalConnections(),
            Need.ROWS,
            rows(),
            Need.TIME,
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
  Finding growth() {
    int quarter = samples.size() / 4;
    List<Growth> all =
        Arrays.stream(Need.values())
            .map(
                need ->
                    new Growth(
                        need,
                        median(need, quarter, 2 * quarter),
                        median(need, samples.size() - quarter, samples.size())))
            .toList();
    Finding ofThreads = threads.growth();
    return new Finding(
        all.stream().allMatch(Growth::isFlat) && ofThreads.isRight(),
        all.stream().map(growth -> growth + ", ").collect(Collectors.joining())
            + ofThreads.figures());
  }

  private long median(Need need, int from, int until) {
    long[] part =
        samples.subList(from, until).stream()
            .mapToLong(sample -> sample.getOrDefault(need, 0L))
            .sorted()
            .toArray();
    return part[part.length / 2];
  }
}

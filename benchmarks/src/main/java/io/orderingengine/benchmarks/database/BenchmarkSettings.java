package io.orderingengine.benchmarks.database;

import org.jspecify.annotations.Nullable;

/**
 * Benchmark settings that are read from system properties, as in {@code java -Dpool=32 -jar
 * benchmarks.jar}.
 *
 * @param pool the connection pool size of each implementation
 * @param oldOrders the number of orders in the seed data
 * @param network the round-trip latency to add in front of the database, in milliseconds
 * @param url the JDBC URL of an existing database to use; the engine's tables in that database are
 *     dropped and recreated
 * @param cores the number of cores of the simulated server
 * @param processes the number of application processes that use the simulated server
 * @param slowMotion the factor by which the simulated server is slowed down, so that this machine
 *     can keep up
 */
public record BenchmarkSettings(
    int pool,
    int oldOrders,
    double network,
    @Nullable String url,
    int cores,
    int processes,
    int slowMotion) {
  public static BenchmarkSettings read() {
    return new BenchmarkSettings(
        Integer.getInteger("pool", 16),
        Integer.getInteger("oldOrders", 0),
        Double.parseDouble(System.getProperty("network", "0")),
        System.getProperty("url"),
        Integer.getInteger("cores", 32),
        Integer.getInteger("processes", 1),
        Integer.getInteger("slowMotion", 1));
  }
}

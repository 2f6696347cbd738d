package io.orderingengine.benchmarks.chores;

import io.orderingengine.benchmarks.database.NetworkProfiler;
import java.util.Objects;
import java.util.concurrent.Callable;

/** The time of some work, and its round trips through the simulated network, if there is one. */
record Stopwatch(long startNanos, long startTrips) {

  static Stopwatch start() {
    return new Stopwatch(System.nanoTime(), NetworkProfiler.roundTrips());
  }

  static double millisOf(Callable<?> work) throws Exception {
    Stopwatch watch = start();
    Objects.requireNonNull(work.call());
    return watch.millis();
  }

  double millis() {
    return (System.nanoTime() - startNanos) / 1e6;
  }

  double tripsPer(int items) {
    return (double) (NetworkProfiler.roundTrips() - startTrips) / items;
  }
}

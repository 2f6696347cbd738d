package io.orderingengine.benchmarks.report;

import io.orderingengine.benchmarks.checkout.BenchmarkTrial;
import io.orderingengine.benchmarks.checkout.CheckoutBenchmark;
import io.orderingengine.benchmarks.checkout.IterationProfiler;
import io.orderingengine.benchmarks.database.NetworkProfiler;
import io.orderingengine.benchmarks.database.StoreKind;
import io.orderingengine.benchmarks.shop.Implementation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;

/**
 * Lets JMH measure the implementations in turn, so that drift in the machine's speed affects them
 * equally. A turn is one iteration of {@link CheckoutBenchmark}.
 *
 * <p>JMH runs in this JVM, which the report has started for one store. A fork per turn would fill a
 * database and warm up for a minute, so that the two sides of a ratio would be far apart.
 *
 * @param trials each implementation's open store
 * @param rounds the number of throughput turns per implementation
 */
record JmhTurns(Map<Implementation, BenchmarkTrial> trials, int rounds) {
  private static final int LATENCY_TURNS = 2;

  /** Returns the time that {@link #measure} spends in iterations. */
  Duration measuringTime(BenchmarkScenario scenario) {
    return turnTime(scenario)
        .multipliedBy((long) (rounds + LATENCY_TURNS) * scenario.setup().implementations().size());
  }

  /**
   * Returns the length of a turn. With many callers it is longer, so that each completes several
   * calls. In memory it is shorter, because every order stays on the heap.
   */
  static Duration turnTime(BenchmarkScenario scenario) {
    return scenario.setup().store() == StoreKind.MEMORY
        ? Duration.ofMillis(500)
        : Duration.ofSeconds(scenario.callers() > 64 ? 2 : 1);
  }

  /** Measures throughput and then latency, and writes JMH's results to a JSON file. */
  void measure(BenchmarkScenario scenario, Path json) throws RunnerException {
    List<RunResult> results = new ArrayList<>(inTurns(scenario, Mode.Throughput, rounds));
    results.addAll(inTurns(scenario, Mode.SampleTime, LATENCY_TURNS));
    ResultFormatFactory.getInstance(ResultFormatType.JSON, json.toString()).writeOut(results);
  }

  /** Returns one result per implementation, whose raw data has one entry per round. */
  private Collection<RunResult> inTurns(BenchmarkScenario scenario, Mode mode, int count)
      throws RunnerException {
    Map<Implementation, RunResult> results = new EnumMap<>(Implementation.class);
    List<Implementation> order = new ArrayList<>(scenario.setup().implementations());
    for (int round = 0; round < count; round++) {
      order.forEach(each -> prepared(scenario, each)); // keeps the round's turns close together
      for (Implementation implementation : order) {
        results.merge(implementation, run(scenario, implementation, mode), JmhTurns::concat);
      }
      Collections.rotate(order, -1);
    }
    return results.values();
  }

  private static RunResult concat(RunResult earlier, RunResult later) {
    return new RunResult(
        earlier.getParams(),
        Stream.of(earlier, later).flatMap(each -> each.getBenchmarkResults().stream()).toList());
  }

  /** Runs one turn. */
  RunResult run(BenchmarkScenario scenario, Implementation implementation, Mode mode)
      throws RunnerException {
    CheckoutBenchmark.use(prepared(scenario, implementation));
    var options =
        new OptionsBuilder()
            .include(
                "(?i)CheckoutBenchmark[.]"
                    + scenario.work().operation.name().replace("_", "")
                    + "$")
            .param("store", parameter(scenario.setup().store()))
            .param("arm", parameter(implementation))
            .param("workload", parameter(scenario.work().workload()))
            .threads(scenario.callers())
            .mode(mode)
            .forks(0)
            // Otherwise finished callers keep calling, and starve those that wait for the pool.
            .syncIterations(false)
            .warmupIterations(0)
            .measurementIterations(1)
            .measurementTime(TimeValue.milliseconds(turnTime(scenario).toMillis()))
            .shouldFailOnError(true);
    if (mode == Mode.Throughput) {
      options
          .addProfiler(IterationProfiler.class)
          .addProfiler(NetworkProfiler.class)
          .addProfiler(GCProfiler.class);
    } else {
      options.timeUnit(TimeUnit.MILLISECONDS);
    }
    return new Runner(options.build()).runSingle();
  }

  /** Prepares a turn outside of JMH, so that the profilers do not count the inserted coupons. */
  private BenchmarkTrial prepared(BenchmarkScenario scenario, Implementation implementation) {
    BenchmarkTrial trial = Objects.requireNonNull(trials.get(implementation));
    trial.prepare(scenario.work().operation, scenario.work().workload(), turnTime(scenario));
    trial.setHoldTime(scenario.work().holdTime());
    return trial;
  }

  /** Returns the JMH parameter that selects a constant, such as {@code plain-jpa}. */
  static String parameter(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

package io.orderingengine.benchmarks.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.orderingengine.benchmarks.checkout.ForkSettings;
import io.orderingengine.benchmarks.checkout.IterationProfiler;
import io.orderingengine.benchmarks.database.DatabaseServer;
import io.orderingengine.benchmarks.database.NetworkProfiler;
import io.orderingengine.benchmarks.report.BenchmarkScenario.Work;
import io.orderingengine.benchmarks.shop.Implementation;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.results.format.ResultFormatFactory;
import org.openjdk.jmh.results.format.ResultFormatType;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.format.OutputFormatFactory;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Measures a scenario in JMH forks. The implementations take turns (A B C A B C), so that drift in
 * the machine's speed affects them equally. Each fork inserts the seed data, warms up, measures,
 * and verifies its rows.
 *
 * <p>The forks run in sampling mode, which yields the latency, while {@link IterationProfiler}
 * reports the throughput of the same iterations.
 *
 * @param forks the number of forks per implementation
 * @param warmUpTurns the limit of each fork's warm-up
 * @param iterations the number of measured iterations per fork
 */
record ScenarioRunner(BenchmarkScenario scenario, int forks, int warmUpTurns, int iterations) {
  static final int MIN_PUBLISHED_FORKS = 3;

  private static final int WARM_UP_TURNS = 120;

  /** The limit for the {@code quick} scenarios, which must end within 3 minutes. */
  private static final int QUICK_WARM_UP_TURNS = 20;

  static ScenarioRunner of(BenchmarkScenario scenario) {
    int iterations = scenario.iterationTime().toSeconds() > 1 ? 3 : 6;
    return scenario.setup().hasBaselines()
        ? new ScenarioRunner(
            scenario,
            Integer.getInteger("forks", MIN_PUBLISHED_FORKS),
            Integer.getInteger("warmUpTurns", WARM_UP_TURNS),
            iterations)
        : new ScenarioRunner(scenario, 1, QUICK_WARM_UP_TURNS, iterations);
  }

  /** Runs all forks, and then writes one result per implementation to the scenario's JSON file. */
  void measure(ResultFolder folder) throws IOException, RunnerException {
    Map<Implementation, RunResult> results = new EnumMap<>(Implementation.class);
    for (int round = 1; round <= forks; round++) {
      for (Implementation implementation : scenario.setup().implementations()) {
        System.out.printf("  fork %d of %d, %s: ", round, forks, parameter(implementation));
        long start = System.nanoTime();
        RunResult fork = fork(implementation, folder.log());
        System.out.println(summary(fork, Duration.ofNanos(System.nanoTime() - start)));
        results.merge(implementation, fork, ScenarioRunner::concat);
      }
    }
    ResultFormatFactory.getInstance(ResultFormatType.JSON, folder.json(scenario).toString())
        .writeOut(results.values());
  }

  private static String summary(RunResult fork, Duration time) {
    var profiled = fork.getSecondaryResults();
    return "%,.0f per second (took %d s)%s"
        .formatted(
            Objects.requireNonNull(profiled.get(IterationProfiler.TOTAL_RATE)).getScore(),
            time.toSeconds(),
            profiled.containsKey(IterationProfiler.COLD)
                ? "; the warm-up reached its limit, so the real rate may be higher"
                : "");
  }

  private static RunResult concat(RunResult earlier, RunResult later) {
    return new RunResult(
        earlier.getParams(),
        Stream.of(earlier, later).flatMap(each -> each.getBenchmarkResults().stream()).toList());
  }

  private RunResult fork(Implementation implementation, Path log)
      throws IOException, RunnerException {
    PrintStream terminal = System.out;
    PrintStream terminalErrors = System.err;
    try (var out = new PrintStream(new FileOutputStream(log.toFile(), true), true, UTF_8)) {
      // JMH copies the fork's output to these streams.
      System.setOut(out);
      System.setErr(out);
      return new Runner(
              options(implementation),
              OutputFormatFactory.createFormatInstance(out, VerboseMode.NORMAL))
          .runSingle();
    } finally {
      System.setOut(terminal);
      System.setErr(terminalErrors);
    }
  }

  private Options options(Implementation implementation) throws IOException {
    var time = TimeValue.milliseconds(scenario.iterationTime().toMillis());
    String method = scenario.work().operation.name().replace("_", "");
    return new OptionsBuilder()
        .include("(?i)CheckoutBenchmark[.]" + method + "$")
        .param("store", parameter(scenario.setup().store()))
        .param("arm", parameter(implementation))
        .param("workload", parameter(scenario.work().workload()))
        .param("address", Boolean.toString(scenario.work().hasAddress()))
        .threads(scenario.callers())
        .mode(Mode.SampleTime)
        .timeUnit(TimeUnit.MILLISECONDS)
        .forks(1)
        .jvmArgsAppend(jvmOptions().toArray(String[]::new))
        // Otherwise finished callers keep calling, and starve those that wait for the pool.
        .syncIterations(false)
        .warmupIterations(2) // the first expires during the fork's setup
        .warmupTime(time)
        .measurementIterations(iterations)
        .measurementTime(time)
        .addProfiler(IterationProfiler.class)
        .addProfiler(NetworkProfiler.class)
        .shouldFailOnError(true)
        .build();
  }

  private List<String> jvmOptions() throws IOException {
    Work work = scenario.work();
    List<String> options = new ArrayList<>(DatabaseServer.share(scenario.setup().store()));
    options.addAll(
        new ForkSettings(warmUpTurns, work.holdTime(), work == Work.HOT_WITHOUT_KEYS).jvmOptions());
    if (scenario.setup().network() != 0) {
      options.add("-Dnetwork=" + scenario.setup().network());
    }
    return options;
  }

  /** Returns the JMH parameter that selects a constant, such as {@code plain-jpa}. */
  static String parameter(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

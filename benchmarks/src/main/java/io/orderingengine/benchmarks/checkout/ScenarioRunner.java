package io.orderingengine.benchmarks.checkout;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Measures the scenarios of one store in this JVM. Each implementation has its own database. The
 * implementations take turns, so that drift in the machine's speed affects them equally.
 */
public final class ScenarioRunner {
  /**
   * The maximum number of warm-up rounds for a JVM's first scenario. Later scenarios need fewer
   * rounds.
   */
  private static final int FIRST_WARM_UP = 45;

  private static final int LATER_WARM_UP = 18;

  private final Map<Implementation, BenchmarkTrial> trials = new ConcurrentHashMap<>();
  private final Map<CodePath, List<ThroughputSample>> history = new HashMap<>();
  private final int rounds = Integer.getInteger("rounds", 7);

  /**
   * An implementation and an operation. Warm-up is tracked for each such pair, because code that
   * the JIT compiled for one scenario stays compiled for the next.
   */
  private record CodePath(Implementation implementation, BenchmarkOperation path) {}

  private interface ImplementationTask {
    void run(Implementation implementation) throws Exception;
  }

  private ScenarioRunner() {}

  /**
   * Runs the scenarios in the child JVM that {@link PerformanceReport} starts.
   *
   * @param args the CSV file to append the measurements to, followed by the scenario names
   */
  public static void main(String[] args) {
    try {
      new ScenarioRunner().run(Path.of(args[0]), inRunOrder(List.of(args).subList(1, args.length)));
      System.exit(0);
    } catch (Exception | Error failure) {
      failure.printStackTrace(System.err);
      System.exit(1); // exiting also stops the database servers
    }
  }

  /**
   * Returns the named scenarios in run order. Scenarios without foreign keys come last, because
   * they drop the foreign keys and nothing restores them.
   */
  static List<BenchmarkScenario> inRunOrder(List<String> names) {
    return names.stream()
        .map(BenchmarkScenario::named)
        .sorted(Comparator.comparing(scenario -> !scenario.hasForeignKeys()))
        .toList();
  }

  private void run(Path file, List<BenchmarkScenario> scenarios) throws Exception {
    BenchmarkScenario first = scenarios.get(0);
    BenchmarkSettings settings = BenchmarkSettings.read();
    SeedData rows = SeedData.of(settings.oldOrders());
    inParallel(
        first.implementations(),
        implementation ->
            trials.put(
                implementation, new BenchmarkTrial(first.store(), implementation, rows, settings)));
    List<String> earlier = Files.readAllLines(file);
    for (BenchmarkScenario scenario : scenarios) {
      if (!scenario.hasForeignKeys()) {
        inParallel(
            scenario.implementations(), implementation -> trial(implementation).dropForeignKeys());
      }
      warmUp(scenario);
      Files.write(file, measure(scenario), StandardOpenOption.APPEND);
    }
    System.out.println("checking the stored rows");
    try {
      inParallel(first.implementations(), implementation -> trial(implementation).check());
    } catch (ExecutionException wrongRows) {
      Files.write(file, earlier); // discards this run's measurements
      throw wrongRows;
    }
  }

  private static void inParallel(List<Implementation> implementations, ImplementationTask task)
      throws InterruptedException, ExecutionException {
    List<Callable<Implementation>> calls = new ArrayList<>();
    for (Implementation implementation : implementations) {
      calls.add(
          () -> {
            task.run(implementation);
            return implementation;
          });
    }
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (Future<Implementation> call : threads.invokeAll(calls)) {
        call.get();
      }
    } finally {
      threads.shutdown();
    }
  }

  /**
   * Warms up the implementations in turn until their throughput is stable. Each implementation
   * first runs an uncontended workload until it has made a minimum number of warm-up calls, and
   * then runs the real scenario.
   */
  private void warmUp(BenchmarkScenario scenario) throws Exception {
    int limit = history.isEmpty() ? FIRST_WARM_UP : LATER_WARM_UP;
    List<Implementation> cold = new ArrayList<>(scenario.implementations());
    for (int round = 1; round <= limit && !cold.isEmpty(); round++) {
      System.out.printf("%s: warm-up %s", scenario.name(), round);
      for (Implementation implementation : List.copyOf(cold)) {
        boolean isReady =
            round == limit || ThroughputSample.hasEnoughCalls(history(scenario, implementation));
        turn(isReady ? scenario : scenario.withoutContention(), implementation);
        if (isReady && ThroughputSample.isStable(history(scenario, implementation))) {
          cold.remove(implementation);
        }
      }
      System.out.println();
    }
    if (!cold.isEmpty()) {
      System.out.printf(
          "%s: WARNING: the warm-up of %s has not stabilised%n", scenario.name(), cold);
    }
  }

  private List<String> measure(BenchmarkScenario scenario) throws Exception {
    List<String> lines = new ArrayList<>();
    List<Implementation> order = new ArrayList<>(scenario.implementations());
    for (int round = 1; round <= rounds; round++) {
      System.out.printf("%s: round %s of %s", scenario.name(), round, rounds);
      for (Implementation implementation : order) {
        lines.add(
            ScenarioComparison.line(scenario, implementation, turn(scenario, implementation)));
      }
      System.out.println();
      Collections.reverse(order);
    }
    return lines;
  }

  /**
   * Measures one implementation once. In-memory runs are shorter, because every order stays on the
   * heap.
   */
  private ThroughputSample turn(BenchmarkScenario scenario, Implementation implementation)
      throws Exception {
    Duration time = Duration.ofMillis(scenario.store() == StoreKind.MEMORY ? 750 : 1_000);
    BenchmarkTrial trial = trial(implementation);
    trial.prepare(scenario.path(), scenario.workload(), time);
    trial.setHoldTime(scenario.holdTime());
    ThroughputSample turn = ThroughputSample.run(trial, scenario.callers(), time);
    history(scenario, implementation).add(turn);
    System.out.printf(
        ", %s %,.0f/s (%.0f + %.0f us)",
        implementation, turn.rate(), turn.ownMicros(), turn.databaseMicros());
    return turn;
  }

  private BenchmarkTrial trial(Implementation implementation) {
    return Objects.requireNonNull(trials.get(implementation));
  }

  private List<ThroughputSample> history(
      BenchmarkScenario scenario, Implementation implementation) {
    return history.computeIfAbsent(
        new CodePath(implementation, scenario.path()), key -> new ArrayList<>());
  }
}

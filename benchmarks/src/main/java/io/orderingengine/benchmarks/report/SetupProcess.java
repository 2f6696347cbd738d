package io.orderingengine.benchmarks.report;

import io.orderingengine.benchmarks.checkout.BenchmarkOperation;
import io.orderingengine.benchmarks.checkout.BenchmarkTrial;
import io.orderingengine.benchmarks.checkout.CheckoutBenchmark;
import io.orderingengine.benchmarks.database.BenchmarkSettings;
import io.orderingengine.benchmarks.report.BenchmarkScenario.Setup;
import io.orderingengine.benchmarks.report.BenchmarkScenario.Work;
import io.orderingengine.benchmarks.shop.Implementation;
import io.orderingengine.benchmarks.shop.SeedData;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.runner.RunnerException;

/**
 * The JVM in which JMH measures the scenarios of one setup. Each implementation has its own
 * database. The process prints its progress, and appends all other output to the report's log.
 */
final class SetupProcess {
  private final Map<Implementation, BenchmarkTrial> trials = new ConcurrentHashMap<>();
  private final JmhTurns turns = new JmhTurns(trials, Integer.getInteger("rounds", 7));
  private final WarmUp warmUp = new WarmUp(turns);
  private final PrintStream terminal = System.out;
  private final ResultFolder folder;
  private final List<BenchmarkScenario> scenarios;
  private final Setup setup;

  /** A part of the work, with an estimate of its time. */
  private record Step(String title, long seconds, Action action) {}

  private interface Action {
    void run() throws Exception;
  }

  private interface ImplementationTask {
    void run(Implementation implementation) throws Exception;
  }

  SetupProcess(ResultFolder folder, List<BenchmarkScenario> scenarios) {
    this.folder = folder;
    this.scenarios = inRunOrder(scenarios);
    setup = scenarios.get(0).setup();
  }

  /** Puts the scenario without foreign keys last, because nothing restores them. */
  static List<BenchmarkScenario> inRunOrder(List<BenchmarkScenario> scenarios) {
    return scenarios.stream()
        .sorted(Comparator.comparing(each -> each.work() == Work.HOT_WITHOUT_KEYS))
        .toList();
  }

  String title() {
    return setup.title();
  }

  long estimatedSeconds() {
    return steps().stream().mapToLong(Step::seconds).sum();
  }

  /**
   * Measures the scenarios in a new JVM, and returns whether that JVM exited successfully.
   *
   * @param secondsLeft the estimated time of this process and of all later ones
   */
  boolean run(long secondsLeft) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    Collections.addAll(command, CheckoutBenchmark.class.getAnnotation(Fork.class).jvmArgsPrepend());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    if (setup.network() != 0) {
      command.add("-Dnetwork=" + setup.network());
    }
    Collections.addAll(
        command,
        "-cp",
        System.getProperty("java.class.path"),
        SetupProcess.class.getName(),
        folder.path().toString(),
        Long.toString(secondsLeft));
    scenarios.forEach(scenario -> command.add(scenario.name()));
    return new ProcessBuilder(command)
            .inheritIO()
            .redirectError(ProcessBuilder.Redirect.appendTo(folder.log().toFile()))
            .start()
            .waitFor()
        == 0;
  }

  /** Runs in the JVM that {@link #run} starts. */
  public static void main(String[] args) {
    var process =
        new SetupProcess(
            new ResultFolder(Path.of(args[0])),
            Scenarios.named(List.of(args).subList(2, args.length)));
    System.setOut(System.err);
    try {
      process.runSteps(Long.parseLong(args[1]));
      System.exit(0);
    } catch (Exception | Error failure) {
      failure.printStackTrace(System.err);
      process.terminal.println("ERROR: " + failure);
      System.exit(1); // exiting also stops the database servers
    }
  }

  private void runSteps(long secondsLeft) throws Exception {
    for (Step step : steps()) {
      terminal.printf(
          "[about %2s min left] %s%n", Math.max(1, (secondsLeft + 30) / 60), step.title);
      System.out.println("### " + Instant.now() + " " + step.title);
      step.action.run();
      secondsLeft -= step.seconds;
    }
  }

  private List<Step> steps() {
    long implementations = setup.implementations().size();
    List<Step> steps = new ArrayList<>();
    steps.add(new Step(title() + ": inserting the seed data", 8 * implementations, this::open));
    Set<BenchmarkOperation> warm = EnumSet.noneOf(BenchmarkOperation.class);
    int coldRounds = setup.hasBaselines() ? 55 : WarmUp.QUICK_ROUNDS;
    for (BenchmarkScenario scenario : scenarios) {
      int rounds = warm.add(scenario.work().operation) ? coldRounds : 12;
      steps.add(
          new Step(scenario + ": warming up", rounds * implementations, () -> warmUp(scenario)));
      steps.add(
          new Step(
              scenario + ": measuring",
              turns.measuringTime(scenario).toSeconds() * 5 / 4,
              () -> turns.measure(scenario, folder.json(scenario))));
    }
    steps.add(new Step(title() + ": checking the stored rows", 8 * implementations, this::check));
    return steps;
  }

  private void open() throws InterruptedException, ExecutionException {
    BenchmarkSettings settings = BenchmarkSettings.read();
    SeedData rows = SeedData.of(settings.oldOrders());
    inParallel(each -> trials.put(each, new BenchmarkTrial(setup.store(), each, rows, settings)));
  }

  private void warmUp(BenchmarkScenario scenario) throws SQLException, RunnerException {
    if (scenario.work() == Work.HOT_WITHOUT_KEYS) {
      for (BenchmarkTrial trial : trials.values()) {
        trial.dropForeignKeys();
      }
    }
    List<Implementation> cold = warmUp.run(scenario);
    if (!cold.isEmpty()) {
      terminal.println(
          "    The warm-up has reached its time limit, so "
              + cold.stream()
                  .map(each -> each.isEngine() ? "the engine" : JmhTurns.parameter(each))
                  .collect(Collectors.joining(" and "))
              + " may be faster than reported.");
    }
  }

  /** Verifies the stored rows, and discards the measurements if they are wrong. */
  private void check() throws InterruptedException, ExecutionException, IOException {
    try {
      inParallel(each -> Objects.requireNonNull(trials.get(each)).check());
    } catch (ExecutionException wrongRows) {
      folder.delete(scenarios);
      throw wrongRows;
    }
  }

  private void inParallel(ImplementationTask task) throws InterruptedException, ExecutionException {
    List<Callable<Implementation>> calls = new ArrayList<>();
    for (Implementation implementation : setup.implementations()) {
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
}

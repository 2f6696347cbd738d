package io.orderingengine.benchmarks.report;

import io.orderingengine.benchmarks.database.DatabaseServer;
import io.orderingengine.benchmarks.shop.Implementation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.openjdk.jmh.runner.RunnerException;

/**
 * The {@code report} command, which measures {@link Scenarios} with JMH, and derives a table and a
 * chart from JMH's JSON files.
 */
public final class PerformanceReport {
  private static final String PUBLISH = "--publish";
  private static final String RESUME = "--resume";
  private static final Pattern TABLE = Pattern.compile("(?m)^\\| scenario +\\|.*\\R(?:\\|.*\\R)+");
  private static final String LEGEND =
      """
      Rates count checkouts, unless the scenario names another operation.
      Every order stores a delivery address, unless the scenario has "no address".
      With a hot SKU, every order contains the same product option.""";

  private PerformanceReport() {}

  /**
   * Runs the scenarios, and writes the results to {@code benchmarks/target/report}.
   *
   * @param args scenario names, or none for all scenarios. {@code --resume} keeps the previous
   *     run's measurements, and measures only the named scenarios, or the missing scenarios if none
   *     is named. {@code --publish} updates the documentation; without names, it measures only the
   *     published scenarios.
   */
  public static void run(List<String> args) throws IOException {
    Path path = Files.createDirectories(DatabaseServer.target().resolve("report"));
    var folder = new ResultFolder(path);
    List<String> failed = measure(folder, select(args, folder));
    List<ScenarioComparison> comparisons = folder.read(Scenarios.ALL);
    if (!comparisons.isEmpty()) {
      String table = ReportTables.markdown(comparisons);
      Files.writeString(path.resolve("performance.md"), table);
      Files.writeString(path.resolve("performance.svg"), ThroughputChart.of(comparisons));
      Files.write(path.resolve("forks.csv"), ReportTables.csv(comparisons));
      System.out.printf("%n%s%n%s%nJMH's results and its log are in %s%n", table, LEGEND, path);
    }
    if (!failed.isEmpty()) {
      throw new IOException(
          "the measurement of %s has failed: see %s, and continue with %s"
              .formatted(failed, folder.log(), RESUME));
    }
    if (args.contains(PUBLISH)) {
      publish(folder, DatabaseServer.target().resolve("../.."));
    }
  }

  /** Returns the scenarios to measure, and deletes the measurements that they replace. */
  static List<BenchmarkScenario> select(List<String> args, ResultFolder folder) throws IOException {
    List<BenchmarkScenario> named =
        Scenarios.named(
            args.stream().filter(arg -> !arg.equals(PUBLISH) && !arg.equals(RESUME)).toList());
    if (args.contains(RESUME)) {
      folder.delete(named);
    } else {
      folder.delete(Scenarios.ALL);
      Files.deleteIfExists(folder.log());
    }
    List<BenchmarkScenario> wanted =
        args.contains(PUBLISH) ? Scenarios.PUBLISHED : Scenarios.COMPARED;
    return named.isEmpty() ? wanted.stream().filter(each -> !folder.has(each)).toList() : named;
  }

  /** Measures the scenarios, and returns the names of the failed ones. */
  private static List<String> measure(ResultFolder folder, List<BenchmarkScenario> scenarios) {
    List<String> failed = new ArrayList<>();
    for (BenchmarkScenario scenario : scenarios) {
      System.out.printf(
          "[%d of %d] %s%n", scenarios.indexOf(scenario) + 1, scenarios.size(), scenario);
      try {
        ScenarioRunner.of(scenario).measure(folder);
      } catch (IOException | RunnerException e) {
        System.out.println("ERROR: " + e);
        failed.add(scenario.name());
      }
    }
    return failed;
  }

  /** Replaces the table, the chart and JMH's results in the repository. */
  static void publish(ResultFolder folder, Path repository) throws IOException {
    List<ScenarioComparison> comparisons = folder.read(Scenarios.PUBLISHED);
    if (comparisons.size() < Scenarios.PUBLISHED.size()) {
      throw new IOException("some published scenarios have no results: continue with " + RESUME);
    }
    for (ScenarioComparison row : comparisons) {
      if (row.rates(Implementation.OURS).length < ScenarioRunner.MIN_PUBLISHED_FORKS) {
        throw new IOException(
            "too few forks: measure again with " + RESUME + " " + row.scenario().name());
      }
    }
    Path page = repository.resolve("docs/operations/performance.md");
    Matcher table = TABLE.matcher(Files.readString(page));
    if (!table.find()) {
      throw new IOException(page + " has no table of scenarios");
    }
    Files.writeString(
        page, table.replaceFirst(Matcher.quoteReplacement(ReportTables.markdown(comparisons))));
    Files.writeString(
        repository.resolve("docs/operations/performance.svg"), ThroughputChart.of(comparisons));
    var kept = new ResultFolder(Files.createDirectories(repository.resolve("benchmarks/results")));
    kept.delete(Scenarios.ALL);
    for (ScenarioComparison comparison : comparisons) {
      kept.writeCompact(comparison);
    }
  }
}
